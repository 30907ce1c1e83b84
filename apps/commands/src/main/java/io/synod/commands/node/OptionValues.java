package io.synod.commands.node;

import io.synod.api.plugin.Slot;
import io.synod.commands.cli.CommandFailedException;
import io.synod.node.variant.ComposedVariant;
import io.synod.node.variant.UnknownVariantException;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.VariantLookup;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks what the user has typed. A wrong value ends the command as wrong usage, with a sentence
 * that begins with the option. Later checks know only the configuration key that it has become.
 */
public final class OptionValues {
  /** What every {@code --variant} takes. */
  public static final String VARIANT_HELP = "a name of 'synod variants', the path of a variant"
      + " file, or a mixture such as paxos+lease or multi-paxos+flexible:read=3";

  private OptionValues() {}

  /** The result of a parser that refuses a wrong text with an IllegalArgumentException. */
  public static <T> T parse(String option, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(option + ": " + e.getMessage(), e);
    }
  }

  /** The variant that {@code --variant} names: a name, a path or a mixture. */
  public static Variant variant(String name) {
    return VariantLookup.variant(composedVariant(name));
  }

  /** The same with its files and the origin of each key. */
  public static ComposedVariant composedVariant(String name) {
    VariantLookup lookup = VariantLookup.here(ConfigurationLoader.catalog());
    try {
      return lookup.compose(name, warning -> { }); // the configuration of a node has them, too
    } catch (IllegalArgumentException e) {
      String hint = e instanceof UnknownVariantException unknown ? lookup.hint(unknown.name()) : "";
      throw CommandFailedException.usage("--variant: " + e.getMessage() + hint, e);
    }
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
