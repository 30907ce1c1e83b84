package io.synod.compatibility.surface;

import io.synod.rules.PublishedTypes;
import io.synod.server.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;

/** Listings by the names of their files in the folder {@code surface} of a release. */
public record Surface(Map<String, Listing> listings) {
  /** What the code of this build declares. */
  public static Surface declared() throws Exception {
    PublishedTypes types = PublishedTypes.read();
    CommandLine line = Main.commandLine();
    ByteCode programs =
        new ByteCode(PublishedTypes.namesIn(
            "libraries/admin-port", "apps/commands", "apps/server", "apps/tools"));
    return new Surface(Map.of(
        "types.txt", JavaTypes.of(types.stable()),
        "configuration.txt", ConfigurationKeys.of(types),
        "commands.txt", CommandOptions.of(line),
        "json-names.txt", JsonNamesInCode.of(line, programs)));
  }

  /** What this build answers when it runs, with its files in this empty directory. */
  public static Surface observed(Path directory) throws Exception {
    RealOutput output = RealOutput.observe(directory);
    return new Surface(Map.of(
        "command-output.txt", output.commands(), "http.txt", output.http(),
        "metrics.txt", output.metrics(), "redis.txt", output.redis()));
  }

  /** Never replaces a file. */
  public void write(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (Map.Entry<String, Listing> file : listings.entrySet()) {
      Files.writeString(
          folder.resolve(file.getKey()), file.getValue().toString(), StandardOpenOption.CREATE_NEW);
    }
  }

  /** What would break for a user of the release with this folder. */
  public List<String> breaks(Path folder) throws IOException {
    List<String> breaks = new ArrayList<>();
    for (Map.Entry<String, Listing> file : new TreeMap<>(listings).entrySet()) {
      Path released = folder.resolve(file.getKey());
      file.getValue().breaks(Listing.parse(Files.readString(released)))
          .forEach(broken -> breaks.add(
              folder.getParent().getFileName() + " " + file.getKey() + ": " + broken));
    }
    return breaks;
  }
}
