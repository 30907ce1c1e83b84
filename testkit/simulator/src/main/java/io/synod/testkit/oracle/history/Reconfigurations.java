package io.synod.testkit.oracle.history;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import java.util.Optional;

/** Decodes changes of the configuration in values of the log. */
@FunctionalInterface
public interface Reconfigurations {
  /**
   * The era that this value makes once it and everything before it is chosen; empty for other
   * values.
   */
  Optional<Made> madeBy(Value value);

  /** For logs without changes of the configuration. */
  static Reconfigurations none() {
    return value -> Optional.empty();
  }

  /** Decodes the values that real nodes write to the log. */
  static Reconfigurations inLog() {
    return value -> {
      if (value.kind() != Value.Kind.RECONFIGURE) {
        return Optional.empty();
      }
      Reconfigure change = Reconfigure.decode(value);
      return Optional.of(new Made(change.nextEra(), change.configuration()));
    };
  }

  /** An era and its configuration. */
  record Made(Era era, Configuration configuration) {}
}
