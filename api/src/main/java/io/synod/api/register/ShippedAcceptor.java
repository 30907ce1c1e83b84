package io.synod.api.register;

import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Setting;
import io.synod.api.reconfig.ConfigurationSource;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Makes Synod's own acceptor, for a register plugin that changes only the proposer's side. Synod
 * implements this interface; plugins do not. Stateless.
 */
public interface ShippedAcceptor {
  /**
   * Finds it on the class path. Quick enough for the constructor of a plugin.
   *
   * @throws IllegalStateException if the class path has only {@code synod-api}
   */
  static ShippedAcceptor load() {
    return ServiceLoader.load(ShippedAcceptor.class, ShippedAcceptor.class.getClassLoader())
        .findFirst().orElseThrow(() -> new IllegalStateException("Synod's acceptor is not on the"
            + " class path: add the artifact synod, or synod-testkit in a test"));
  }

  /** The keys that the acceptor reads. Return them from the plugin's {@code settings()}. */
  List<Setting<?>> settings();

  /**
   * The kind of this acceptor: {@code stable} or {@code volatile}. Return it from the plugin's
   * {@code acceptorKind()}.
   *
   * @param stable as for {@link #create}
   */
  default String kind(boolean stable) {
    return stable ? "stable" : "volatile";
  }

  /**
   * Creates the acceptor of one node.
   *
   * @param stable whether it persists promises and votes; pass the plugin's {@code stable()}
   */
  LocalAcceptor create(NodeContext context, ConfigurationSource configurations, boolean stable);
}
