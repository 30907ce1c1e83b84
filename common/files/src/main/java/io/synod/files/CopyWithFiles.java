package io.synod.files;

import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Splits an arriving snapshot into its manifest, its files and the stream of its state. */
final class CopyWithFiles implements SnapshotCopy {
  private final StoreWithFiles store;
  private final IncomingFiles files;
  private final NodeId source;
  private final InstanceId last;
  private final ByteArrayOutputStream start = new ByteArrayOutputStream();
  /** Both null until the manifest is complete. */
  private Manifest manifest;
  private SnapshotStore.Sink sink;
  private long offset;

  CopyWithFiles(StoreWithFiles store, IncomingFiles files, NodeId source, InstanceId last) {
    this.store = store;
    this.files = files;
    this.source = source;
    this.last = last;
  }

  @Override
  public long append(byte[] bytes) throws IOException {
    if (manifest != null) {
      return distribute(offset, bytes);
    }
    start.writeBytes(bytes);
    byte[] all = start.toByteArray();
    if (all.length < Math.max(Manifest.HEAD, Manifest.lengthIn(all))) {
      return all.length;
    }
    manifest = Manifest.parse(all);
    files.expect(manifest, source, last);
    sink = store.create(last, manifest, files::complete);
    offset = manifest.bytes().length;
    return distribute(0, all);
  }

  /** Stores what is needed of the bytes that begin at {@code from}. */
  private long distribute(long from, byte[] bytes) throws IOException {
    for (findMissing(); offset >= from && offset < from + bytes.length; findMissing()) {
      int at = (int) (offset - from);
      Optional<Map.Entry<Long, SnapshotFile>> place = manifest.fileAt(offset);
      if (place.isPresent()) {
        files.append(place.get().getValue(), bytes, at);
      } else {
        sink.stream().write(bytes, at, bytes.length - at);
        offset = from + bytes.length;
      }
    }
    return offset;
  }

  /** Moves the offset to the first byte that this node lacks. */
  private void findMissing() throws IOException {
    for (var place = manifest.fileAt(offset); place.isPresent(); place = manifest.fileAt(offset)) {
      long present = files.present(place.get().getValue());
      offset = place.get().getKey() + present;
      if (present < place.get().getValue().length()) {
        return;
      }
    }
  }

  @Override
  public SnapshotInfo commit() throws IOException {
    if (manifest == null || manifest.fileAt(offset).isPresent()) {
      throw new DamagedCopyException("it ends too early");
    }
    return sink.commit();
  }

  @Override
  public void close() {
    if (sink != null) {
      sink.close();
    }
  }
}
