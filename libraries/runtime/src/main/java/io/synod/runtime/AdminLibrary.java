package io.synod.runtime;

import io.synod.api.host.GroupId;
import io.synod.api.host.Host;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.plugin.Setting;
import io.synod.api.transport.TransportException;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** What the optional artifact {@code synod-admin} adds to the builders. */
public interface AdminLibrary {
  /** A port that does not listen yet, because its observers must exist before the node. */
  interface Port {
    List<NodeObserver> observersOfNode();

    List<Function<GroupId, NodeObserver>> observersOfHost();

    /** What a host tells the others about this port. */
    Map<String, String> labels();

    /** Listens until the node is closed. If that fails, it closes the node. */
    void serve(Node node) throws TransportException;

    /** The same for a host. */
    void serve(Host host) throws TransportException;
  }

  /** Its configuration keys. */
  List<Setting<?>> settings();

  /** The port that this configuration asks for, unless the program opens it itself. */
  Optional<Port> portOf(NodeConfig config, Supplier<Health> application)
      throws InvalidConfigurationException;
}
