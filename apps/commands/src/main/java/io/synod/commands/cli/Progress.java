package io.synod.commands.cli;

import java.io.Console;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.function.Consumer;

/**
 * Shows progress in one line on stderr, which each new text replaces. Prints nothing if stderr or
 * stdout is not a terminal, so that scripts never see it. Thread-safe.
 */
public final class Progress implements AutoCloseable {
  private static final int FIRST_JDK_WITH_IS_TERMINAL = 22;
  private static final int SHOWN_EACH = 16 << 20;

  private final PrintStream out;
  private final boolean shown;
  private int width;
  private long bytes;

  Progress(PrintStream out, boolean shown) {
    this.out = out;
    this.shown = shown;
  }

  /** Writes to stderr if this process has a terminal and {@code quiet} is false. */
  public static Progress onTerminal(boolean quiet) {
    return new Progress(System.err, !quiet && hasTerminal());
  }

  /** Replaces the line by this text. */
  public synchronized void show(String text) {
    if (!shown) {
      return;
    }
    out.print("\r" + text + " ".repeat(Math.max(0, width - text.length())));
    out.flush();
    width = text.length();
  }

  /** Prints steps that are done as lines of their own, also without a terminal. */
  public Consumer<String> steps(PrintWriter to, boolean quiet) {
    return quiet ? line -> {} : line -> {
      synchronized (this) {
        close();
        to.println(line);
        to.flush();
      }
    };
  }

  /** The same stream, whose bytes are added to the size that is shown. */
  public OutputStream counting(OutputStream to) {
    return new FilterOutputStream(to) {
      @Override
      public void write(byte[] from, int offset, int length) throws IOException {
        to.write(from, offset, length);
        count(length);
      }
    };
  }

  /** The same for a stream that is read. */
  public InputStream counting(InputStream from) {
    return new FilterInputStream(from) {
      @Override
      public int read(byte[] into, int offset, int max) throws IOException {
        int length = from.read(into, offset, max);
        count(Math.max(0, length));
        return length;
      }
    };
  }

  private synchronized void count(int more) {
    if (bytes / SHOWN_EACH != (bytes + more) / SHOWN_EACH) {
      show(Sizes.text(bytes + more));
    }
    bytes += more;
  }

  /** Clears the line. */
  @Override
  public synchronized void close() {
    if (shown && width > 0) {
      out.print("\r" + " ".repeat(width) + "\r");
      out.flush();
      width = 0;
    }
  }

  /**
   * From Java 22 on, a console exists without a terminal too, and a method tells the difference.
   */
  private static boolean hasTerminal() {
    Console console = System.console();
    if (console == null || Runtime.version().feature() < FIRST_JDK_WITH_IS_TERMINAL) {
      return console != null;
    }
    try {
      return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }
}
