package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process reads only the command that it runs. */
class MainTest {
  @Test
  void aCommandAloneIsTheSameAsAmongTheOthers() {
    assertThat(Main.commandLineFor("status", "--json").getSubcommands()).containsOnlyKeys("status");
    Main.commandLine().getSubcommands().forEach((name, command) ->
        assertThat(Main.commandLineFor(name).getSubcommands().get(name).getUsageMessage())
            .isEqualTo(command.getUsageMessage()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "generate-completion", "stauts"})
  void helpCompletionAndErrorsKnowAllCommands(String argument) {
    assertThat(Main.commandLineFor(argument).getSubcommands()).containsKeys("server", "status");
  }
}
