package io.synod.files;

import io.synod.api.storage.ContentHash;
import io.synod.api.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Queue;
import java.util.function.Consumer;

/** A snapshot with the contents of its files, for a backup. It fails after a damaged file. */
final class WholeSnapshot extends InputStream {
  private final FilePool pool;
  private final InputStream state;
  private final Path links;
  private final Consumer<StorageException> damaged;
  private final Queue<SnapshotFile> left = new ArrayDeque<>();
  private InputStream current = InputStream.nullInputStream();

  private WholeSnapshot(FilePool pool, InputStream state, Path links,
      Consumer<StorageException> damaged) {
    this.damaged = damaged;
    this.pool = pool;
    this.state = state;
    this.links = links;
  }

  /** Links the files into a new directory, so that they stay until the stream is closed. */
  static InputStream open(FilePool pool, InputStream stored, Path links,
      Consumer<StorageException> damaged) throws IOException {
    BufferedInputStream state = new BufferedInputStream(stored);
    WholeSnapshot whole = new WholeSnapshot(pool, state, links, damaged);
    try {
      Manifest manifest = Manifest.take(state);
      manifest.createDirectoriesIn(pool.disk().emptied(links));
      for (SnapshotFile file : manifest.files()) {
        pool.checkLength(file);
        pool.disk().link(pool.of(file), links.resolve(file.name()));
      }
      whole.left.addAll(manifest.files());
      whole.current = new ByteArrayInputStream(manifest.bytes());
      return whole;
    } catch (IOException e) {
      whole.close();
      throw e;
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] into, int at, int max) throws IOException {
    int count = current.read(into, at, max);
    while (count < 0 && current != state) {
      checkCurrent();
      InputStream next = left.isEmpty() ? state : new DigestInputStream(
          Files.newInputStream(links.resolve(left.element().name())), ContentHash.newDigest());
      current.close();
      current = next;
      count = current.read(into, at, max);
    }
    return count;
  }

  private void checkCurrent() throws StorageException {
    if (current instanceof DigestInputStream file) {
      String hash = HexFormat.of().formatHex(file.getMessageDigest().digest());
      if (!hash.equals(left.element().hash())) {
        StorageException damage = pool.damaged(left.element(), "has a wrong checksum");
        damaged.accept(damage);
        throw damage;
      }
      left.remove();
    }
  }

  @Override
  public void close() throws IOException {
    try (state) {
      current.close();
      pool.disk().deleteTree(links);
    }
  }
}
