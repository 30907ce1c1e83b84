package io.synod.runtime.host;

import io.synod.api.host.GroupId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.runtime.wiring.HostAssembly;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * What the application gives a host.
 *
 * @param machines makes a new, empty state machine for a replica of that group
 * @param machinesStartAfter completes when a state machine of that group may be called
 * @param onReplica is told once of each replica
 */
public record HostInputs(HostAssembly assembly, Function<GroupId, StateMachine> machines,
    List<Function<GroupId, NodeObserver>> observers, Optional<Executor> executor,
    SortedMap<String, String> labels, BiConsumer<GroupId, Node> onReplica,
    Function<GroupId, ? extends CompletionStage<?>> machinesStartAfter) {
  /** The same with more observers. */
  public HostInputs observedBy(List<Function<GroupId, NodeObserver>> more) {
    List<Function<GroupId, NodeObserver>> all = new ArrayList<>(observers);
    all.addAll(more);
    return new HostInputs(assembly, machines, all, executor, labels, onReplica, machinesStartAfter);
  }

  /** The same with more labels, unless the application has given their keys a value. */
  public HostInputs labelled(Map<String, String> more) {
    SortedMap<String, String> all = new TreeMap<>(more);
    all.putAll(labels);
    return new HostInputs(
        assembly, machines, observers, executor, all, onReplica, machinesStartAfter);
  }

  /** Opens the directories of hosts that have run with such inputs. */
  public StoppedHosts readStopped(List<Path> directories) throws StorageException {
    return new StoppedHosts(this, directories);
  }
}
