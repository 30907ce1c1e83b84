package io.synod.integration.harness;

import io.synod.server.Main;
import java.io.PrintWriter;
import java.io.StringWriter;

/** The command line without a process, whose start takes many times as long as most commands. */
public final class ThisJvm {
  private ThisJvm() {}

  /** Runs a command to its end. Its paths must be absolute. */
  public static ChildProcess.Result synod(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exit = Main.commandLineFor(arguments)
        .setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(arguments);
    return new ChildProcess.Result(exit, out.toString(), err.toString());
  }
}
