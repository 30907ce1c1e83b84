package io.synod.runtime.host.backup;

import io.synod.api.host.GroupId;
import io.synod.api.model.Release;
import io.synod.api.storage.StorageException;
import io.synod.host.directory.PlacementWish;
import io.synod.host.directory.Shape;
import io.synod.host.directory.Wire;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.zip.CRC32C;

/**
 * The list of the groups in a backup. It is written last, so a directory that has it is complete.
 *
 * @param constants those of the master, such as the number of shards
 * @param warnings for the operator who makes or restores the backup
 */
public record BackupIndex(
    SortedMap<String, String> constants, List<Group> groups, List<String> warnings) {
  /** Its name in the directory. */
  public static final String FILE = "index";
  private static final long MAGIC = 0x53594e4f_44494458L; // SYNODIDX
  private static final int VERSION = 1;
  private static final int HEAD = Long.BYTES + 2 * Integer.BYTES;

  /** {@code checksum} is that of its file. */
  public record Group(String name, Shape shape, int checksum, PlacementWish wish) {
    static final String SUFFIX = ".gz";

    public Group {
      GroupId.checkedName(name); // it must not lead out of the directory
    }

    /** For a group that the master places. */
    public Group(String name, Shape shape, int checksum) {
      this(name, shape, checksum, PlacementWish.NONE);
    }

    Path fileIn(Path directory) {
      return directory.resolve(name + SUFFIX);
    }
  }

  public byte[] encode() {
    byte[] body = Wire.encode(this, (same, out) -> {
      Wire.texts(constants, out);
      Wire.list(groups, (group, to) -> {
        to.writeUTF(group.name());
        group.shape().writeTo(to);
        to.writeInt(group.checksum());
        group.wish().writeTo(to);
      }, out);
      Wire.list(warnings, (text, to) -> to.writeUTF(text), out);
    });
    return ByteBuffer.allocate(HEAD + body.length)
        .putLong(MAGIC).putInt(VERSION).putInt(checksum(body)).put(body).array();
  }

  /** Refuses other bytes than those of {@link #encode}. */
  public static BackupIndex decode(byte[] bytes) throws StorageException {
    ByteBuffer head = ByteBuffer.wrap(bytes);
    if (bytes.length < HEAD || head.getLong() != MAGIC) {
      throw damaged("it does not begin like one", null);
    }
    int version = head.getInt();
    byte[] body = Arrays.copyOfRange(bytes, HEAD, bytes.length);
    if (version != VERSION) {
      throw new StorageException(Release.current().cannotRead("the index", version, VERSION));
    } else if (head.getInt() != checksum(body)) {
      throw damaged("its checksum is wrong", null);
    }
    try {
      return Wire.decode(body, in -> new BackupIndex(Wire.texts(in),
          Wire.list(in, from -> new Group(from.readUTF(), Shape.readFrom(from), from.readInt(),
              PlacementWish.readFrom(from))),
          Wire.list(in, from -> from.readUTF())));
    } catch (IllegalArgumentException e) {
      throw damaged(e.getMessage(), e);
    }
  }

  private static StorageException damaged(String how, Throwable cause) {
    return new StorageException("the file '" + FILE + "' of the backup cannot be read (" + how
        + "). Use another backup, or move that file away to restore the groups without it", cause);
  }

  static int checksum(byte[] bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes);
    return (int) sum.getValue();
  }
}
