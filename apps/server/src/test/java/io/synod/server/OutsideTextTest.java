package io.synod.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.HttpPort;
import io.synod.admin.http.HttpRoutes;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.Table;
import io.synod.commands.client.AdminClient;
import io.synod.security.PlainFailure;
import io.synod.security.PlainText;
import io.synod.security.SafeLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Text from outside cannot begin a line, or control a terminal. */
@Tag("slow")
class OutsideTextTest {
  private static final String TEXT = "x\nFORGED\u001b[31m";
  private static final String SHOWN = "x<U+000A>FORGED<U+001B>[31m";

  private static String logged(Runnable logging) {
    PrintStream before = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      logging.run();
    } finally {
      System.setErr(before);
    }
    return log.toString(UTF_8);
  }

  @Test
  void everyInvisibleCharacterIsShownAndAllOthersStay() {
    for (int code : new int[] {0, '\r', 0x7f, 0x85, 0x9b, 0x2028, 0x2029, 0x202e, 0xe0001}) {
      assertThat(PlainText.line(Character.toString(code)))
          .isEqualTo(String.format("<U+%04X>", code));
    }
    assertThat(PlainText.line("Grüße $1 \\n {} 日本")).isEqualTo("Grüße $1 \\n {} 日本");
  }

  @Test
  void aLogLineStaysOneLine() {
    SafeLog log = SafeLog.of(OutsideTextTest.class);
    assertThat(logged(() -> log.warn(TEXT))).contains(SHOWN);
    assertThat(logged(() -> log.info("of {}.", TEXT))).contains("of " + SHOWN + ".");
  }

  @Test
  void aStackTraceKeepsItsFramesButNoLinesOfItsMessages() {
    IOException cause = new IOException(TEXT);
    Exception failure = new IllegalStateException("harmless", cause);
    cause.initCause(failure);
    failure.addSuppressed(new ArithmeticException(TEXT));
    assertThat(logged(() -> SafeLog.of(OutsideTextTest.class).error("{} failed", "it", failure)))
        .contains("it failed", "java.lang.IllegalStateException: harmless",
            "Caused by: java.io.IOException: " + SHOWN, "ArithmeticException: " + SHOWN,
            "aStackTraceKeepsItsFrames")
        .doesNotContain("\nFORGED");
  }

  @Test
  void anOrdinaryExceptionReachesTheLoggerItself() {
    Exception failure = new IllegalStateException("harmless", new IOException("too"));
    assertThat(PlainFailure.of(failure)).isSameAs(failure);
  }

  @Test
  void aTableAndAnErrorOfACommandShowTheText() {
    StringWriter out = new StringWriter();
    new Table("name").row(TEXT).print(new PrintWriter(out));
    assertThat(out.toString()).contains(SHOWN);
    StringWriter err = new StringWriter();
    Main.commandLine().setErr(new PrintWriter(err, true)).execute("status", "--server", TEXT);
    assertThat(err.toString()).contains("<U+001B>").doesNotContain("\nFORGED", "\u001b");
  }

  @Test
  void theAnswersOfANodeAreFitForATerminal() throws IOException {
    HttpRoutes routes = new HttpRoutes().get("/status",
        request -> CompletableFuture.completedFuture(AdminResponse.ok(Map.of("problem", TEXT))));
    try (HttpPort port = new HttpPort(routes, Settings.DEFAULTS)) {
      AdminClient client =
          AdminClient.of("127.0.0.1:" + port.start(new PeerAddress("127.0.0.1", 0)));
      assertThat(client.get("/status", Duration.ofSeconds(20)).path("problem").asText())
          .isEqualTo(SHOWN);
    }
  }
}
