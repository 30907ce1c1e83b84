package io.synod.reconfig.log;

import io.synod.api.model.Configuration;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.reconfig.AbstractConfigurationSource;

/**
 * The replicated log decides the eras: the first Reconfigure in the decided prefix that expects era
 * e makes era e + 1.
 */
final class LogConfigurationSource extends AbstractConfigurationSource {
  LogConfigurationSource(Configuration initial) {
    super(initial);
  }

  /** A compare-and-set: only the first Reconfigure that expects the last era has an effect. */
  @Override
  public boolean decided(Value value) {
    if (value.kind() != Value.Kind.RECONFIGURE) {
      return false;
    }
    Reconfigure change = Reconfigure.decode(value);
    if (!change.hasEffectAfter(latestDecided())) {
      return false;
    }
    eraDecided(change.nextEra(), change.configuration());
    return true;
  }
}
