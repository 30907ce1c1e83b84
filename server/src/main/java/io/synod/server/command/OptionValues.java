package io.synod.server.command;

import io.synod.api.plugin.Slot;
import io.synod.runtime.config.Variant;
import io.synod.server.cli.CommandFailedException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks what the user has typed. A wrong value ends the command as wrong usage, with a sentence
 * that begins with the option. Later checks know only the configuration key that it has become.
 */
public final class OptionValues {
  private OptionValues() {}

  /** The result of a parser that refuses a wrong text with an IllegalArgumentException. */
  public static <T> T parse(String option, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(option + ": " + e.getMessage(), e);
    }
  }

  /** Refuses an unknown value of {@code --variant}; null means that the option is not given. */
  public static void checkVariant(String name) {
    refuse("--variant", Optional.ofNullable(name).flatMap(Variant::validationError));
  }

  /** Refuses an unknown plugin; null means that the option is not given. */
  public static void checkPlugin(String option, Slot slot, String name) {
    refuse(option, Optional.ofNullable(name)
        .flatMap(given -> ConfigurationLoader.catalog().validationError(slot, given)));
  }

  private static void refuse(String option, Optional<String> error) {
    if (error.isPresent()) {
      throw CommandFailedException.usage(option + ": " + error.get());
    }
  }
}
