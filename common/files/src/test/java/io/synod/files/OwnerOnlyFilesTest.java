package io.synod.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnerOnlyFilesTest {
  @ParameterizedTest
  @CsvSource({"rwxr-xr-x, rwx------", "r-xr-xr-x, r-x------"})
  void othersLoseTheirAccessAndTheOwnerGainsNone(
      String before, String after, @TempDir Path directory) throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(before));
    OwnerOnlyFiles.restrict(directory);

    assertThat(Files.getPosixFilePermissions(directory))
        .isEqualTo(PosixFilePermissions.fromString(after));
  }
}
