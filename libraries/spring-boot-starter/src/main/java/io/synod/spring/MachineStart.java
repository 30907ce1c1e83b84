package io.synod.spring;

import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.NodeBuilder;
import io.synod.runtime.TwoStepStart;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.node.Starting;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.config.SingletonBeanRegistry;

/**
 * Lets state machines run once Spring has registered their node or host, so that they can use beans
 * that need it. Other beans still get the node only after the replay, unless the replay waits for
 * one of them.
 */
final class MachineStart {
  static final String NODE = "synodNode";
  static final String HOST = "synodHost";

  private final SingletonBeanRegistry beans;
  private volatile Optional<Starting<Node>> starting = Optional.empty();

  MachineStart(SingletonBeanRegistry beans) {
    this.beans = beans;
  }

  /** Opens when a bean is registered, or after a while: a post-processor may fail, or use it. */
  private static final class Gate {
    private static final long LONGEST_SECONDS = 3;

    private final CompletableFuture<Void> opened = new CompletableFuture<>();

    void open() {
      opened.complete(null);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a hand-over does not fail
    void pass(Runnable task) {
      if (opened.isDone()) {
        task.run();
      } else {
        soon().thenRun(task);
      }
    }

    CompletableFuture<Void> soon() {
      return opened.completeOnTimeout(null, LONGEST_SECONDS, TimeUnit.SECONDS);
    }
  }

  private interface Wait {
    void of(Starting<Node> node) throws StorageException, TransportException;
  }

  Node start(NodeBuilder builder)
      throws InvalidConfigurationException, StorageException, TransportException {
    Gate gate = new Gate();
    Starting<Node> begun = TwoStepStart.begin(builder, gate::pass);
    starting = Optional.of(begun);
    beans.addSingletonCallback(NODE, registered -> {
      gate.open();
      await(Starting::awaitReplayIfPossible);
    });
    return begun.node();
  }

  Host start(HostBuilder builder, GroupMachines machines)
      throws InvalidConfigurationException, StorageException, TransportException {
    Gate gate = new Gate();
    beans.addSingletonCallback(HOST, registered -> gate.open());
    return builder.machines(group -> {
      gate.soon().join();
      return machines.create(group);
    }).start();
  }

  /** Called when all beans exist. Blocks until the node, if any, has applied its journal. */
  void awaitReplay() {
    await(Starting::awaitReplay);
  }

  private void await(Wait wait) {
    try {
      if (starting.isPresent()) {
        wait.of(starting.get());
      }
    } catch (StorageException | TransportException | IllegalStateException e) {
      throw new BeanCreationException(NODE, e.getMessage(), e);
    }
  }
}
