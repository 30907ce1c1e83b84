package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.api.replication.StateMachine;
import io.synod.compatibility.surface.Additions;
import io.synod.compatibility.surface.ClosedInterfaces;
import io.synod.compatibility.surface.JavaTypes;
import io.synod.compatibility.surface.Listing;
import io.synod.compatibility.surface.Surface;
import io.synod.rules.PublishedTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What programs and scripts could use of each release is still there, and little is added. */
@Tag("slow")
class SurfaceTest {
  private static final Path RELEASES = Path.of("src/test/releases");
  private static final Path ADDITIONS = RELEASES.resolve("additions");

  @Test
  void typesKeysCommandsAndFieldsOfEveryReleaseRemain() throws Exception {
    assertCompatible(Surface.declared());
  }

  @Test
  void answersAndMetricsOfEveryReleaseRemain(@TempDir Path directory) throws Exception {
    assertCompatible(Surface.observed(directory));
  }

  @Test
  void eachNewStableNameHasAnExampleOrAPageThatNeedsIt() throws IOException {
    Additions additions =
        new Additions(releasedTypes(), JavaTypes.of(PublishedTypes.read().stable()));
    Files.write(Path.of("target/additions.txt"), additions.names()); // for review

    List<String> found = additions.violations(Files.readAllLines(ADDITIONS), Path.of(".."));

    assertThat(found).withFailMessage(() -> "Make it @Internal, unless an example or a page needs"
        + " it. Then list it in " + ADDITIONS + ".\n" + String.join("\n", found)).isEmpty();
  }

  @Test
  void theStateMachineAndTheLayersGetNoFurtherMethods() throws IOException {
    assertThat(ClosedInterfaces.methodsBeyond(releasedTypes()))
        .as("put a hook into an internal interface, such as one of what extras() returns")
        .isEmpty();
    assertThat(ClosedInterfaces.methodsBeyond(types(Release.of("16f201c7"))))
        .contains(StateMachine.class.getName() + "#extras()");
  }

  @Test
  void theListsOfAReleaseAreNotWrittenAgain(@TempDir Path folder) throws IOException {
    Path list = Files.writeString(folder.resolve("types.txt"), "released");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> WriteSurface.main(new String[] {folder.toString()}))
        .withMessageContaining("never written again");
    assertThat(list).hasContent("released");
  }

  private static Listing releasedTypes() throws IOException {
    return types(Release.newest());
  }

  private static Listing types(Release release) throws IOException {
    return Listing.parse(Files.readString(release.directory().resolve("surface/types.txt")));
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
