package io.synod.model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The checks with the most states. Their results depend only on the files in "docs/model". */
@Tag("slow")
class LargeModelCheckTest {

  static Stream<ModelCheck> checks() throws IOException {
    return ModelCheck.all().filter(ModelCheck::large);
  }

  @ParameterizedTest
  @MethodSource("checks")
  void theInvariantHolds(ModelCheck check, @TempDir Path directory) throws Exception {
    check.passesIn(directory);
  }
}
