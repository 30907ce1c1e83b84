package io.synod.storage.file;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.model.Release;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The file that says which store a directory holds, in five lines of text: format with the kind of
 * the journal, cluster (in base64, because it may hold any character), node, incarnation, checksum
 * of the lines before.
 */
public final class IdentityFile {
  /** The format of the file in the directory of a host. */
  public static final String HOST = "synod-host";

  private static final Pattern FORMAT = Pattern.compile("(synod-[a-z0-9-]+) ([0-9]{1,9})");
  private static final String STORE = "synod-store";
  private static final int VERSION = 1;
  private static final int LINES = 5;

  private IdentityFile() {}

  static void write(Disk disk, StoreFiles files, StoreIdentity identity, String kind)
      throws IOException {
    disk.replace(files.identity(), files.newIdentity(),
        file -> file.write(ByteBuffer.wrap(bytes(format(kind), identity)), 0));
  }

  /**
   * For the kind {@code file} the format does not name the kind, because it was the only one at
   * first.
   */
  private static String format(String kind) {
    return kind.equals(FileStorage.KIND) ? STORE : STORE + "-" + kind;
  }

  /** The content of the file; {@code format} is its first word. */
  public static byte[] bytes(String format, StoreIdentity identity) {
    String cluster = Base64.getEncoder()
        .encodeToString(identity.cluster().getBytes(StandardCharsets.UTF_8));
    String body = format + " " + VERSION + "\ncluster " + cluster + "\nnode " + identity.node()
        + "\nincarnation " + identity.incarnation() + "\n";
    return (body + "crc32c " + checksum(body) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  static StoreIdentity ofStore(Path path, String kind) throws StorageException {
    return read(format(kind), path);
  }

  /**
   * The owner of the store in a directory, whatever its kind of journal; empty if there is no such
   * store, or if its file cannot be read. Takes no lock and changes nothing.
   */
  public static Optional<StoreIdentity> owner(Path directory) {
    Path path = new StoreFiles(directory).identity();
    try (Stream<String> lines = Files.lines(path, StandardCharsets.ISO_8859_1)) {
      Matcher says = FORMAT.matcher(lines.findFirst().orElse(""));
      return says.matches() ? Optional.of(read(says.group(1), path)) : Optional.empty();
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty(); // The error is reported when the store is opened.
    }
  }

  /** Whether the file belongs to a store with this kind of journal. */
  static boolean isStore(Path path, String kind) {
    return hasFormat(path, format(kind));
  }

  /** Whether {@code format} is the first word of the file. */
  public static boolean hasFormat(Path path, String format) {
    try (Stream<String> lines = Files.lines(path, StandardCharsets.ISO_8859_1)) {
      return lines.findFirst().filter(line -> line.startsWith(format + " ")).isPresent();
    } catch (IOException | UncheckedIOException e) {
      return false; // The error is reported when the file is read.
    }
  }

  /**
   * Reads and checks the file; refuses damage and other formats, with a message that names the
   * file. May block.
   */
  public static StoreIdentity read(String format, Path path) throws StorageException {
    String text;
    try {
      text = new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw FileErrorMessages.unreadable(path, e);
    }
    refuseOtherFormat(path, text, format);
    List<String> lines = text.lines().toList();
    int body = text.indexOf("crc32c ");
    if (lines.size() != LINES || body < 0 || !text.endsWith("\n")
        || !lines.get(LINES - 1).equals("crc32c " + checksum(text.substring(0, body)))) {
      throw FileErrorMessages.at(path, 0, "its checksum is wrong");
    }
    return new StoreIdentity(
        new String(Base64.getDecoder().decode(field(lines.get(1))), StandardCharsets.UTF_8),
        NodeId.of(field(lines.get(2))),
        new Incarnation(Long.parseUnsignedLong(field(lines.get(3)), 16)));
  }

  private static void refuseOtherFormat(Path path, String text, String format)
      throws StorageException {
    String first = text.lines().findFirst().orElse("");
    Matcher says = FORMAT.matcher(first);
    if (!says.matches()) {
      throw FileErrorMessages.at(path, 0, "it does not say which format it has");
    }
    String found = says.group(1);
    if (!found.equals(format) && found.startsWith(STORE) && format.startsWith(STORE)) {
      throw new StorageException("directory " + path.getParent() + " is a store of storage '"
          + kind(found) + "', not '" + kind(format) + "': choose " + Slot.STORAGE.key() + " = "
          + kind(found) + ", or give the node another directory");
    } else if (found.equals(HOST) && format.startsWith(STORE)) {
      throw new StorageException("directory " + path.getParent() + " belongs to a host, not to a"
          + " single node: start it as a host, or give the node another directory");
    } else if (found.startsWith(STORE) && format.equals(HOST)) {
      throw new StorageException("directory " + path.getParent() + " belongs to a single node, not"
          + " to a host: give the host an empty directory");
    } else if (!found.equals(format)) {
      throw new StorageException(path + " says '" + first + "', not '" + format + " " + VERSION
          + "': this directory is in use for something else");
    }
    int version = Integer.parseInt(says.group(2));
    if (version != VERSION) {
      throw new StorageException(Release.current().cannotRead(path, version, VERSION));
    }
  }

  private static String kind(String format) {
    return format.equals(STORE) ? FileStorage.KIND : format.substring(STORE.length() + 1);
  }

  private static String field(String line) {
    return line.substring(line.indexOf(' ') + 1);
  }

  private static String checksum(String body) {
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes(StandardCharsets.ISO_8859_1));
    return String.format("%08x", crc.getValue());
  }
}
