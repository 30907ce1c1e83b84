package io.synod.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.ForwardingDisk;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No rename of a store begins before all earlier names are durable. {@link PowerLossTest} cannot
 * show that: its disk keeps the changes of a directory in order, which POSIX does not promise.
 */
class ForcedNamesTest {
  private final SimulatedFiles files = new SimulatedFiles();
  private final Path data = files.root().resolve("data");
  private final Map<Object, List<String>> forced = new HashMap<>();
  private final Disk disk = new ForwardingDisk(files) {
    @Override
    public void forceDirectory(Path directory) throws IOException {
      forced.put(key(directory), names(directory));
    }

    @Override
    public void move(Path from, Path to) throws IOException {
      assertAllNamesAreForced();
      super.move(from, to);
    }
  };

  private static Object key(Path directory) throws IOException {
    return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
  }

  private static List<String> names(Path directory) throws IOException {
    return Disk.list(directory).stream().map(path -> path.getFileName().toString()).toList();
  }

  private void assertAllNamesAreForced() throws IOException {
    try (Stream<Path> all = Files.walk(files.root())) {
      for (Path directory : all.filter(Files::isDirectory).toList()) {
        assertThat(forced.getOrDefault(key(directory), List.of())).as("forced in %s", directory)
            .isEqualTo(names(directory));
      }
    }
  }

  private void writeStore(Path directory) throws StorageException {
    try {
      disk.created(directory.resolve("first"));
      disk.created(directory.resolve("second"));
    } catch (IOException e) {
      throw new StorageException("cannot write to " + directory, e);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aConversionForcesEachStep(boolean namesItsFiles) throws IOException {
    writeStore(data);
    try (Staging staging = new Staging(data, disk)) {
      writeStore(staging.writing());
      staging.moveWritten();
      assertAllNamesAreForced();
      staging.commit(namesItsFiles ? Optional.of(name -> true) : Optional.empty());
      assertAllNamesAreForced();
      staging.settle();
    }
    assertAllNamesAreForced();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNewStoreForcesEachStep(boolean directoryExists) throws IOException {
    if (directoryExists) {
      disk.created(data);
    }
    NewDirectory.fill(disk, data, this::writeStore);
    assertAllNamesAreForced();
  }
}
