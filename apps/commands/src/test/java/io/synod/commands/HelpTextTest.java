package io.synod.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.commands.members.MembersCommand;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The line breaks of the source code do not show in the help. */
class HelpTextTest {
  @Test
  void linesAreJoinedBeforeTheyAreWrapped() {
    String text = HelpText.laidOut(List.of("one two three four", "five --six-seven"), 15);
    assertThat(text.lines()).containsExactly("one two three", "four five", "--six-seven");
  }

  @Test
  void examplesAndEmptyLinesStayAsTheyAre() {
    List<String> lines = List.of(
        "Text.", "Exit code 1.", "", "Example: synod a long command", "         synod b", "End.");
    assertThat(HelpText.laidOut(lines, 15).lines()).containsExactlyElementsOf(lines);
  }

  @Test
  void nestedCommandsUseIt() {
    CommandLine set = SynodCommand.commandLineFor(MembersCommand.class, "members")
        .getSubcommands().get("members").getSubcommands().get("set");
    assertThat(set.getUsageMessage().lines()).anyMatch(
        line -> line.startsWith("Example: synod members set") && line.endsWith(":7376"));
  }
}
