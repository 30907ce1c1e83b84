package io.synod.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the files of a release with its file SHA256SUMS, which {@code sha256sum} wrote. */
final class Checksums {
  private static final String FILE = "SHA256SUMS";

  private Checksums() {}

  /** One line for each file that was changed, removed or added. */
  static List<String> differences(Path release) throws IOException, NoSuchAlgorithmException {
    Map<String, String> recorded = new TreeMap<>();
    for (String line : Files.readAllLines(release.resolve(FILE))) {
      String[] sumAndName = line.split(" [ *]", 2);
      recorded.putIfAbsent(sumAndName[1], sumAndName[0]);
    }
    List<String> differences = new ArrayList<>();
    try (Stream<Path> files = Files.walk(release)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = release.relativize(file).toString().replace('\\', '/');
        String sum = recorded.remove(name);
        if (sum == null && !name.equals(FILE)) {
          differences.add(name + " is not in " + FILE);
        } else if (sum != null && !sum.equals(sha256(file))) {
          differences.add(name + " was changed");
        }
      }
    }
    recorded.keySet().forEach(name -> differences.add(name + " is missing"));
    return differences;
  }

  private static String sha256(Path file) throws IOException, NoSuchAlgorithmException {
    return HexFormat.of().formatHex(
        MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
  }
}
