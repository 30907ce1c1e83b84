package io.synod.commands.cli;

import java.io.PrintWriter;

/** The stdout of a command. It knows whether the command has printed a {@link JsonLine}. */
public final class CommandOutput extends PrintWriter {
  private boolean json;

  /** Passes everything on to {@code out}, and flushes after each line. */
  public CommandOutput(PrintWriter out) {
    super(out, true);
  }

  /** Whether {@code out} is such an output, and a JSON object was printed to it. */
  public static boolean hasJson(PrintWriter out) {
    return out instanceof CommandOutput output && output.json;
  }

  void jsonPrinted() {
    json = true;
  }
}
