package io.synod.compatibility.surface;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of additions has exactly the new stable names, each with a file that uses it. */
class AdditionsTest {
  private static final String RELEASED = "p.Door\np.Door#open()\np.Gate | extends p.Door<T0>\n";
  private static final String PAGE = "docs/doors.md";
  private static final String EXAMPLE = "examples/doors/Use.java";

  @TempDir private Path root;

  private List<String> violations(String added, String... list) throws IOException {
    return new Additions(Listing.parse(RELEASED), Listing.parse(RELEASED + added))
        .violations(List.of(list), root);
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }

  @Test
  void eachKindOfAdditionNeedsAnEntry() throws IOException {
    assertThat(violations("p.Key\np.Key$Bit\np.Door#open(int)\np.Door#WIDTH\np.Door#new(int)\n"
        + "p.Gate#new(int)", "# a comment", ""))
        .containsExactly("p.Door#WIDTH: is not listed", "p.Door#new: is not listed",
            "p.Door#open: is not listed", "p.Gate#new: is not listed", "p.Key: is not listed",
            "p.Key.Bit: is not listed");
  }

  @Test
  void aTypeCoversItsMembersAndAMethodItsOverloadsAndHeirs() throws IOException {
    write(PAGE, "Pass a `Key` to `Door.lock`.");
    write(EXAMPLE, "class Use { Object door = new Door(1); }");

    assertThat(violations(
        "p.Key\np.Key#turn()\np.Door#lock()\np.Door#lock(p.Key)\np.Gate#lock()\np.Door#new(int)",
        "p.Key   " + PAGE, "p.Door#lock " + PAGE, "p.Door#new " + EXAMPLE)).isEmpty();
  }

  @Test
  void aStaleEntryIsRefused() throws IOException {
    write(PAGE, "`Door.open`, `Key`, `Gone`");

    assertThat(violations("p.Key", "p.Key " + PAGE,
        "p.Key " + PAGE, "p.Gone " + PAGE, "p.Door " + PAGE, "p.Door#open " + PAGE))
        .hasSize(4).allMatch(found -> found.endsWith("delete its line"));
  }

  @Test
  void theFileMustExist() throws IOException {
    assertThat(violations("p.Key", "p.Key " + PAGE))
        .containsExactly("p.Key: docs/doors.md does not exist");
  }

  @Test
  void theFileMustBeAnExampleOrAPage() throws IOException {
    write("api/Key.java", "class Key {}");

    assertThat(violations("p.Key\np.Bit", "p.Key api/Key.java", "p.Bit"))
        .hasSize(2).allMatch(found -> found.endsWith("one page in docs/"));
  }

  @Test
  void aMentionIsNoUse() throws IOException {
    write(PAGE, "A `Door` has a Key, and `Keys` a `Door`.");
    write(EXAMPLE, "import p.Bit;\nclass Use { Door lock; /* new Door().lock() */ }");

    assertThat(violations("p.Key\np.Bit\np.Door#lock()\np.Door#new(int)", "p.Key " + PAGE,
        "p.Bit " + EXAMPLE, "p.Door#lock " + EXAMPLE, "p.Door#new " + EXAMPLE))
        .hasSize(4).allMatch(found -> found.endsWith("does not use it"));
  }
}
