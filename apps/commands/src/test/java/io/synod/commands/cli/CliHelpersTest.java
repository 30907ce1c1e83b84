package io.synod.commands.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class CliHelpersTest {
  @Test
  void aTableAlignsTextLeftAndNumbersRight() {
    StringWriter text = new StringWriter();
    new Table("name", "count").row("a", 5).row("long name", 12345).row(null, "x|y")
        .print(new PrintWriter(text));
    assertThat(text.toString().lines()).containsExactly(
        "name       count", "---------  -----", "a              5", "long name  12345",
        "-          x|y");
    StringWriter markdown = new StringWriter();
    new Table("k").row("x|y").printMarkdown(new PrintWriter(markdown));
    assertThat(markdown.toString().lines()).containsExactly("| k |", "| --- |", "| x\\|y |");
    assertThatThrownBy(() -> new Table("a").row(1, 2)).hasMessageContaining("2 cells");
  }

  @Test
  void aWideTableContinuesTheWidestColumnsOnTheNextLines() {
    StringWriter text = new StringWriter();
    String word = "w".repeat(30);
    new Table("key", "meaning", "n").row("k", String.join(" ", word, word, word, "end"), 7)
        .print(new PrintWriter(text));
    assertThat(text.toString().lines().skip(2)).containsExactly(
        "k    " + String.join(" ", word, word, word) + "  7", "     end");
    StringWriter several = new StringWriter();
    String words = "word ".repeat(20).strip();
    new Table("a", "b", "c d").row(words, words, 7).print(new PrintWriter(several));
    assertThat(several.toString().lines()).hasSize(5).allMatch(line -> line.length() <= 100);
    String address = "a".repeat(120);
    StringWriter unbroken = new StringWriter();
    new Table("address").row(address).print(new PrintWriter(unbroken));
    assertThat(unbroken.toString()).contains(address);
  }

  @Test
  void aJsonLineIsOneLineInOrderWithNulls() {
    assertThat(new JsonLine().put("b", 1).put("a", null).put("c", List.of("x\ny")).toString())
        .isEqualTo("{\"b\":1,\"a\":null,\"c\":[\"x\\ny\"]}");
  }

  /** Shows a state, then fails in the way that the test tells. */
  @Command(name = "show")
  private static final class Show implements Runnable {
    private final Iterator<RuntimeException> failures;
    @Mixin private Watch watch;

    Show(RuntimeException... failures) {
      this.failures = List.of(failures).iterator();
    }

    @Override
    public void run() {
      AtomicBoolean shown = new AtomicBoolean();
      watch.run(() -> {
        if (shown.getAndSet(true)) {
          throw failures.next();
        }
      });
    }
  }

  @Test
  void aWatchedStateGoesOnAfterAnError() {
    StringWriter errors = new StringWriter();
    CommandLine show = new CommandLine(new Show(
        CommandFailedException.failed("no leader"), new IllegalStateException("end of the test")))
        .setErr(new PrintWriter(errors));
    show.execute("--watch");
    assertThat(errors.toString()).startsWith("synod: no leader").contains("end of the test");
  }

  @Test
  void progressIsSilentUnlessShown() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Progress hidden = new Progress(new PrintStream(bytes), false)) {
      hidden.show("one");
    }
    assertThat(bytes.size()).isZero();
    try (Progress shown = new Progress(new PrintStream(bytes), true)) {
      shown.show("three");
      shown.show("one");
    }
    assertThat(bytes).hasToString("\rthree\rone  \r   \r");
  }
}
