package io.synod.files;

import io.synod.replication.apply.SnapshotHead;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The list of files with which a snapshot begins. A store has the list and then the stream of the
 * state. For peers and backups, the contents of the files lie between the two.
 */
public final class Manifest {
  /** That of a snapshot from the heap, which has no bytes. */
  public static final Manifest NONE = new Manifest(List.of(), List.of(), new byte[0]);

  /** One digest of an empty log, so that earlier releases find the version where they look. */
  private static final byte[] MARK = ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
      .putLong(0).putInt(1).putLong(0).array();
  /** The mark, the version, and the length of the whole manifest. */
  static final int HEAD = MARK.length + 2 * Integer.BYTES;
  private static final int LENGTH_AT = HEAD - Integer.BYTES;
  /** Ends the entry of a directory, which has neither length nor hash. */
  private static final String DIRECTORY = "/";
  private static final int MAX_BYTES = 16 << 20;

  private final List<SnapshotFile> files;
  private final List<String> directories;
  private final byte[] bytes;
  /** The files that are not empty, by their offset in a copy. */
  private final TreeMap<Long, SnapshotFile> starts = new TreeMap<>();
  private final long end;

  private Manifest(List<SnapshotFile> files, List<String> directories, byte[] bytes) {
    this.directories = List.copyOf(directories);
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
    return of(files, List.of());
  }

  /** The same with all subdirectories, each after the one that contains it. */
  static Manifest of(List<SnapshotFile> files, List<String> directories) throws IOException {
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(buffer);
    out.write(MARK);
    out.writeInt(directories.isEmpty() ? SnapshotHead.WITH_FILES : SnapshotHead.WITH_DIRECTORIES);
    out.writeInt(0);
    for (String directory : directories) {
      out.writeUTF(SnapshotFile.checked(directory) + DIRECTORY);
    }
    for (SnapshotFile file : files) {
      out.writeUTF(file.name());
      out.writeLong(file.length());
      out.writeUTF(file.hash());
    }
    byte[] bytes = ByteBuffer.wrap(buffer.toByteArray()).putInt(LENGTH_AT, out.size()).array();
    lengthIn(bytes);
    return new Manifest(files, directories, bytes);
  }

  /** Its length according to the first {@link #HEAD} bytes of a snapshot; 0 if there is none. */
  static int lengthIn(byte[] head) throws DamagedCopyException {
    if (head.length < HEAD || !Arrays.equals(head, 0, MARK.length, MARK, 0, MARK.length)) {
      return 0;
    }
    int version = ByteBuffer.wrap(head).getInt(MARK.length);
    if (version != SnapshotHead.WITH_FILES && version != SnapshotHead.WITH_DIRECTORIES) {
      return 0;
    }
    int length = ByteBuffer.wrap(head).getInt(LENGTH_AT);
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
    Set<String> directories = new LinkedHashSet<>();
    try {
      while (in.available() > 0) {
        String entry = in.readUTF();
        boolean isDirectory = entry.endsWith(DIRECTORY);
        String name =
            SnapshotFile.checked(isDirectory ? entry.substring(0, entry.length() - 1) : entry);
        int slash = name.lastIndexOf('/');
        if (files.containsKey(name) || directories.contains(name)) {
          throw new IllegalArgumentException("it has " + name + " twice");
        } else if (slash >= 0 && !directories.contains(name.substring(0, slash))) {
          throw new IllegalArgumentException("it lacks the directory of " + name);
        } else if (isDirectory) {
          directories.add(name);
        } else {
          files.put(name, new SnapshotFile(name, in.readLong(), in.readUTF()));
        }
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new DamagedCopyException("the list of files is invalid: " + e);
    }
    return new Manifest(
        List.copyOf(files.values()), List.copyOf(directories), Arrays.copyOf(start, length));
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

  /** Creates its subdirectories, also the empty ones, in that directory. */
  public void createDirectoriesIn(Path root) throws IOException {
    for (String directory : directories) {
      Files.createDirectory(root.resolve(directory));
    }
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
