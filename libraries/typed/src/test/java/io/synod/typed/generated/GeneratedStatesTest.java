package io.synod.typed.generated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generated states have the bytes that release e2ad90dad gave them: in snapshots, comparisons,
 * commands, results and events. If a digest differs, a stored format has changed, so correct the
 * serializer. Only after a change of the generator, let the release write the digests again:
 * {@code .ci/typed-digests e2ad90dad}. So the other classes here use only what that release has.
 */
class GeneratedStatesTest {
  private static List<String> ofRelease() throws IOException {
    try (InputStream in = Run.class.getResourceAsStream("e2ad90dad.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("io.synod.typed.generated.Run$Levels#all")
  void allBytesAreThoseOfTheRelease(Run.Levels levels) throws IOException {
    assertThat(levels.lines()).containsExactlyElementsOf(
        ofRelease().stream().filter(line -> line.startsWith(levels + " ")).toList());
  }

  /** Equal failures would compare little. */
  @Test
  void mostRunsWriteASnapshotAndEachFormatOccurs() throws IOException {
    List<String> formats = ofRelease().stream().map(line -> line.split(" ")[2]).toList();

    assertThat(formats).contains("format=1", "format=2", "format=3", "format=4");
    assertThat(formats).filteredOn("format=none"::equals).hasSizeLessThan(formats.size() / 8);
  }
}
