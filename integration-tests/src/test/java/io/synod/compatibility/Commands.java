package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.server.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;

/** The command line, in this JVM. */
final class Commands {
  private Commands() {}

  /** Runs a command that must succeed, and returns its output. */
  static String run(Object... words) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    int exit = Main.commandLine().setOut(out).setErr(out)
        .execute(Stream.of(words).map(Object::toString).toArray(String[]::new));
    assertThat(exit).as("synod %s: %s", List.of(words), said).isZero();
    return said.toString();
  }
}
