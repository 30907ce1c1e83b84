package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.compatibility.surface.Surface;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What programs and scripts could use of each release is still there. */
@Tag("slow")
class SurfaceTest {
  private static final Path RELEASES = Path.of("src/test/releases");

  @Test
  void typesKeysCommandsAndFieldsOfEveryReleaseRemain() throws Exception {
    assertCompatible(Surface.declared());
  }

  @Test
  void answersAndMetricsOfEveryReleaseRemain(@TempDir Path directory) throws Exception {
    assertCompatible(Surface.observed(directory));
  }

  @Test
  void theListsOfAReleaseAreNotWrittenAgain(@TempDir Path folder) throws IOException {
    Path list = Files.writeString(folder.resolve("types.txt"), "released");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> WriteSurface.main(new String[] {folder.toString()}))
        .withMessageContaining("never written again");
    assertThat(list).hasContent("released");
  }

  private static void assertCompatible(Surface now) throws IOException {
    List<Path> folders;
    try (Stream<Path> releases = Files.list(RELEASES)) {
      folders = releases.map(release -> release.resolve("surface")).filter(Files::isDirectory)
          .sorted().toList();
    }
    assertThat(folders).contains(RELEASES.resolve("a8a64b76/surface"));
    List<String> breaks = new ArrayList<>();
    for (Path folder : folders) {
      breaks.addAll(now.breaks(folder));
    }
    assertThat(breaks).withFailMessage(() -> """
        These changes break programs of a release. Keep the old form beside the new one, and give
        a new method of an interface a default; see docs/compatibility.md. Never edit the lists.
        """ + String.join("\n", breaks)).isEmpty();
  }
}
