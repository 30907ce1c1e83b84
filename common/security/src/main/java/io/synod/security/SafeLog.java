package io.synod.security;

import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * The only way to SLF4J. Each message is one line of {@link PlainText}, and so are the messages of
 * its exception. So no caller needs to know which of its values come from outside. Patterns and
 * arguments are those of SLF4J: the last argument may be an exception. Thread-safe.
 */
public final class SafeLog {
  private final Logger log;

  private SafeLog(Logger log) {
    this.log = log;
  }

  /** The log with the name of this class. */
  public static SafeLog of(Class<?> owner) {
    return new SafeLog(LoggerFactory.getLogger(owner));
  }

  /** The log with this name. */
  public static SafeLog of(String name) {
    return new SafeLog(LoggerFactory.getLogger(name));
  }

  /** A detail for developers. */
  public void debug(String pattern, Object... arguments) {
    if (log.isDebugEnabled()) {
      write(log::debug, pattern, arguments);
    }
  }

  /** An event that requires no action. */
  public void info(String pattern, Object... arguments) {
    if (log.isInfoEnabled()) {
      write(log::info, pattern, arguments);
    }
  }

  /** Something that an operator should correct. */
  public void warn(String pattern, Object... arguments) {
    if (log.isWarnEnabled()) {
      write(log::warn, pattern, arguments);
    }
  }

  /** A failure. */
  public void error(String pattern, Object... arguments) {
    if (log.isErrorEnabled()) {
      write(log::error, pattern, arguments);
    }
  }

  private static void write(BiConsumer<String, Throwable> to, String pattern, Object... arguments) {
    FormattingTuple message = MessageFormatter.arrayFormat(pattern, arguments);
    Throwable failure = message.getThrowable();
    to.accept(PlainText.line(String.valueOf(message.getMessage())),
        failure == null ? null : PlainFailure.of(failure));
  }
}
