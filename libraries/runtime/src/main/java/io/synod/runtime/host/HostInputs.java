package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.node.Node;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.StateMachine;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * What the application gives a host.
 *
 * @param machines makes a new, empty state machine for a replica of that group
 * @param onReplica is told of each replica that has started
 */
public record HostInputs(Configurations configurations, Function<GroupId, StateMachine> machines,
    Optional<Executor> executor, SortedMap<String, String> labels,
    BiConsumer<GroupId, Node> onReplica) {

  /** The configuration of the host, with other values for some keys. May block. */
  public interface Configurations {
    NodeConfig resolve(Map<String, String> others) throws InvalidConfigurationException;

    /** The plugins that it would choose, also if it has errors. */
    Map<Slot, Plugin> chosen(Map<String, String> others) throws InvalidConfigurationException;
  }
}
