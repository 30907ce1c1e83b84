package io.synod.examples.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual shows code that the build compiles. */
class TransactionsDocumentTest {
  private static final Pattern RECORD = Pattern.compile("(?s)```java\n(public record .*?)```");

  @Test
  void theStateAndThePartAreThoseOfTheService() throws IOException {
    String[] shown = RECORD.matcher(Files.readString(Path.of("../../docs/transactions.md")))
        .results().map(block -> block.group(1)).toArray(String[]::new);

    assertThat(shown).anyMatch(code -> code.contains("implements Part<"));
    assertThat(Path.of("src/main/java/io/synod/examples/wallet/Wallets.java")).content()
        .containsIgnoringWhitespaces(shown);
  }

  @Test
  void theSimulationIsThatOfTheService() throws IOException {
    String shown = Files.readString(Path.of("../../docs/wallet.md"))
        .replaceAll("(?s).*```java(.*?)```.*", "$1");
    assertThat(Path.of("src/test/java/io/synod/examples/wallet/SimulatedWalletsTest.java"))
        .content().containsIgnoringWhitespaces(shown);
  }
}
