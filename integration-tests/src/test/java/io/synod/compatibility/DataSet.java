package io.synod.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Files that a release has written, in NAME.tar.gz, and what they hold, in NAME.json. */
record DataSet(Path directory, String name) {
  private Path archive() {
    return directory.resolve(name + ".tar.gz");
  }

  private Path json() {
    return directory.resolve(name + ".json");
  }

  boolean exists() {
    return Files.exists(archive());
  }

  JsonNode expected() throws IOException {
    return new ObjectMapper().readTree(json().toFile());
  }

  /** Copies the files into a directory, and returns it. */
  Path unpack(Path into) throws IOException {
    try (TarArchiveInputStream tar = new TarArchiveInputStream(
        new GZIPInputStream(Files.newInputStream(archive())), UTF_8.name())) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Path file = entry.resolveIn(into);
        Files.createDirectories(entry.isDirectory() ? file : file.getParent());
        if (!entry.isDirectory()) {
          Files.copy(tar, file);
        }
      }
    }
    return into;
  }

  /** Stores the files of a directory, without owners and times. Replaces nothing. */
  void create(Path from, JsonNode expected) throws IOException {
    Files.createDirectories(directory);
    try (Stream<Path> files = Files.walk(from);
        TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(
            Files.newOutputStream(archive(), StandardOpenOption.CREATE_NEW)), UTF_8.name())) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      for (Path file : files.skip(1).filter(DataSet::isData).sorted().toList()) {
        boolean plain = Files.isRegularFile(file);
        byte[] content = plain ? Files.readAllBytes(file) : new byte[0];
        TarArchiveEntry entry = new TarArchiveEntry(from.relativize(file) + (plain ? "" : "/"));
        entry.setSize(content.length);
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
      }
    }
    Files.writeString(json(), expected.toPrettyString() + "\n", StandardOpenOption.CREATE_NEW);
  }

  /** RocksDB's log for people is large, and names paths of the machine. */
  private static boolean isData(Path file) {
    return !file.getFileName().toString().matches("LOG(\\.old.*)?");
  }
}
