package io.synod.api.consensus;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.reconfig.ConfigurationSource;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.TreeMap;

/** A source that remembers configurations, and in which only era 0 is decided. */
final class KnownEras {
  private KnownEras() {}

  static ConfigurationSource startingWith(Configuration initial) {
    Map<Era, Configuration> known = new TreeMap<>(Map.of(Era.ZERO, initial));
    return (ConfigurationSource) Proxy.newProxyInstance(
        KnownEras.class.getClassLoader(), new Class<?>[] {ConfigurationSource.class},
        (proxy, method, args) -> switch (method.getName()) {
          case "learn" -> known.put((Era) args[0], (Configuration) args[1]);
          case "eras" -> new KnownConfigurations(Era.ZERO, Era.ZERO, known);
          case "latestDecided" -> Era.ZERO;
          default -> throw new UnsupportedOperationException(method.getName());
        });
  }
}
