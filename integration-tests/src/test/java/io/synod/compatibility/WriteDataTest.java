package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The next release can be added: this code writes every data set, and reads it again. */
@Tag("slow")
@Tag("releases")
class WriteDataTest {
  @ParameterizedTest
  @MethodSource("io.synod.compatibility.Fixture#all")
  void aDataSetIsWrittenOnlyOnce(Fixture fixture, @TempDir Path directory) throws Exception {
    WriteData.write(fixture, directory.resolve("data"), directory);

    DataSet data = new DataSet(directory.resolve("data"), fixture.name());
    assertThatThrownBy(() -> data.create(directory.resolve("written"), data.expected()))
        .isInstanceOf(FileAlreadyExistsException.class);
  }
}
