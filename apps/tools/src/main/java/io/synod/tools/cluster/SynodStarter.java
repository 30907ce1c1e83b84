package io.synod.tools.cluster;

import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Starts real nodes. */
public final class SynodStarter implements NodeStarter {
  private final UnaryOperator<NodeConfig> change;
  private final Optional<NodeObserver> observer;

  /** Starts nodes as they are configured, and measures nothing. */
  public SynodStarter() {
    this(UnaryOperator.identity(), Optional.empty());
  }

  /** Starts nodes after a change of their configuration, such as another plugin. */
  public SynodStarter(UnaryOperator<NodeConfig> change) {
    this(change, Optional.empty());
  }

  /** The observer receives the measurements of all nodes. */
  public SynodStarter(NodeObserver observer) {
    this(UnaryOperator.identity(), Optional.of(observer));
  }

  /** Starts nodes after a change of their configuration; the observer receives measurements. */
  public SynodStarter(UnaryOperator<NodeConfig> change, NodeObserver observer) {
    this(change, Optional.of(observer));
  }

  private SynodStarter(UnaryOperator<NodeConfig> change, Optional<NodeObserver> observer) {
    this.change = change;
    this.observer = observer;
  }

  @Override
  public Node start(Map<String, String> keys, StateMachine machine) {
    return explained(() -> {
      // A variant may have keys for servers, too.
      NodeConfig config =
          NodeConfig.resolve(ConfigurationLoader.catalog(), ConfigurationInputs.of(keys));
      NodeBuilder builder =
          Synod.node().stateMachine(machine).configuration(change.apply(config));
      observer.ifPresent(builder::observer);
      return builder.start();
    });
  }

  /** The start of a node or a host. */
  public interface Start<T> {
    T run() throws InvalidConfigurationException, StorageException, TransportException;
  }

  /** Turns the failures of a start into those of a command. */
  public static <T> T explained(Start<T> start) {
    try {
      return start.run();
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    } catch (StorageException | TransportException e) {
      throw CommandFailedException.failed(e.getMessage(), e);
    }
  }
}
