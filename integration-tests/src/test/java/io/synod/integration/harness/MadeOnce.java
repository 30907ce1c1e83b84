package io.synod.integration.harness;

import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;

/** Files that take long to make, and that the tests of all JVMs share. */
public final class MadeOnce {
  private MadeOnce() {}

  /**
   * Returns the directory. Unless it was made from the same inputs, {@code maker} first fills it.
   *
   * @param inputs files and directories
   */
  public static synchronized Path directory(
      Path directory, List<Path> inputs, ThrowingConsumer<Path> maker) {
    Path done = directory.resolve("inputs");
    try {
      String state = state(inputs);
      Files.createDirectories(directory.getParent());
      try (FileChannel lock = FileChannel.open(Path.of(directory + ".lock"),
          StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock.lock();
        if (!Files.exists(done) || !Files.readString(done).equals(state)) {
          Directories.delete(Files.createDirectories(directory));
          maker.accept(Files.createDirectories(directory));
          Files.writeString(done, state);
        }
      }
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String state(List<Path> inputs) throws IOException {
    List<String> state = new ArrayList<>();
    for (Path input : inputs) {
      try (Stream<Path> files = Files.walk(input)) {
        files.sorted().map(Path::toFile)
            .forEach(file -> state.add(file + " " + file.length() + " " + file.lastModified()));
      }
    }
    return state.toString();
  }
}
