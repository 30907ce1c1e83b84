package io.synod.files;

import io.synod.replication.apply.SnapshotHead;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The list of files with which a snapshot begins. A store has the list and then the stream of the
 * state. For peers and backups, the contents of the files lie between the two.
 */
public final class Manifest {
  /** That of a snapshot from the heap, which has no bytes. */
  public static final Manifest NONE = new Manifest(List.of(), new byte[0]);

  /** One digest of an empty log, so that earlier releases find the version where they look. */
  private static final byte[] MARK = ByteBuffer.allocate(2 * (Long.BYTES + Integer.BYTES))
      .putLong(0).putInt(1).putLong(0).putInt(SnapshotHead.WITH_FILES).array();
  /** The mark, and the length of the whole manifest. */
  static final int HEAD = MARK.length + Integer.BYTES;
  private static final int MAX_BYTES = 16 << 20;

  private final List<SnapshotFile> files;
  private final byte[] bytes;
  /** The files that are not empty, by their offset in a copy. */
  private final TreeMap<Long, SnapshotFile> starts = new TreeMap<>();
  private final long end;

  private Manifest(List<SnapshotFile> files, byte[] bytes) {
    this.files = List.copyOf(files);
    this.bytes = bytes;
    long offset = bytes.length;
    for (SnapshotFile file : files) {
      if (file.length() > 0) {
        starts.put(offset, file);
      }
      offset += file.length();
    }
    this.end = offset;
  }

  /** The manifest of files with different names. */
  public static Manifest of(List<SnapshotFile> files) throws IOException {
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(buffer);
    out.write(Arrays.copyOf(MARK, HEAD));
    for (SnapshotFile file : files) {
      out.writeUTF(file.name());
      out.writeLong(file.length());
      out.writeUTF(file.hash());
    }
    byte[] bytes = ByteBuffer.wrap(buffer.toByteArray()).putInt(MARK.length, out.size()).array();
    lengthIn(bytes);
    return new Manifest(files, bytes);
  }

  /** Its length according to the first {@link #HEAD} bytes of a snapshot; 0 if there is none. */
  static int lengthIn(byte[] head) throws DamagedCopyException {
    if (head.length < HEAD || !Arrays.equals(head, 0, MARK.length, MARK, 0, MARK.length)) {
      return 0;
    }
    int length = ByteBuffer.wrap(head).getInt(MARK.length);
    if (length < HEAD || length > MAX_BYTES) {
      throw new DamagedCopyException(
          "the list of files has " + length + " bytes; the limit is " + MAX_BYTES);
    }
    return length;
  }

  /** Reads the manifest with which these bytes begin, if they do. */
  public static Manifest parse(byte[] start) throws DamagedCopyException {
    int length = lengthIn(start);
    if (length == 0) {
      return NONE;
    } else if (length > start.length) {
      throw new DamagedCopyException("the list of files ends too early");
    }
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(start, HEAD, length - HEAD));
    Map<String, SnapshotFile> files = new LinkedHashMap<>();
    try {
      while (in.available() > 0) {
        SnapshotFile file = new SnapshotFile(in.readUTF(), in.readLong(), in.readUTF());
        if (files.put(file.name(), file) != null) {
          throw new IllegalArgumentException("it has " + file.name() + " twice");
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new DamagedCopyException("the list of files is invalid: " + e);
    }
    return new Manifest(List.copyOf(files.values()), Arrays.copyOf(start, length));
  }

  /** Takes the manifest from the start of a stream, and leaves the rest. */
  public static Manifest take(BufferedInputStream snapshot) throws IOException {
    snapshot.mark(HEAD);
    int length = lengthIn(snapshot.readNBytes(HEAD));
    snapshot.reset();
    return parse(snapshot.readNBytes(length));
  }

  public List<SnapshotFile> files() {
    return files;
  }

  Map<String, SnapshotFile> byName() {
    return files.stream().collect(Collectors.toMap(SnapshotFile::name, file -> file));
  }

  /** Not to be changed. */
  public byte[] bytes() {
    return bytes;
  }

  /** The size of all files. */
  public long fileBytes() {
    return end - bytes.length;
  }

  /** The file at that offset of a copy, with the offset of its first byte. */
  public Optional<Map.Entry<Long, SnapshotFile>> fileAt(long offset) {
    return offset < end ? Optional.ofNullable(starts.floorEntry(offset)) : Optional.empty();
  }
}
