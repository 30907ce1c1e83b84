package io.synod.tools.demo;

import io.synod.api.host.GroupInfo;
import io.synod.api.host.Host;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.TransportException;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.server.cli.CommandFailedException;
import io.synod.testkit.cluster.InProcessCluster;
import io.synod.testkit.cluster.NodeAddresses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The hosts of the demo. One that is closed first drops its connections, and hands nothing over. So
 * for the others that is a kill, and nobody reads its files again.
 */
final class DemoHosts extends InProcessCluster<Host> {
  private static final int FOUNDERS = 3;

  private final DemoPlan plan;

  DemoHosts(DemoPlan plan) {
    super(plan.directory(), NodeAddresses.free(plan.nodes()), FOUNDERS, Host::close, Host::close);
    this.plan = plan;
  }

  void start() {
    Map<String, String> keys = plan.keys();
    keys.remove("synod.variant");
    keys.put("synod.cluster", DemoPlan.CLUSTER);
    keys.put("synod.host.replace-after", "3s"); // nobody watches a demo for ten minutes
    for (int i = 0; i < size(); i++) {
      start(i, keys, this::host);
    }
  }

  private Host host(Map<String, String> keys) {
    HostBuilder builder =
        Synod.host().machines(group -> new LedgerMachine(DemoLoad.COUNTERS, plan.clients()));
    keys.forEach(builder::set);
    try {
      return builder.start();
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    } catch (StorageException | TransportException e) {
      throw CommandFailedException.failed(e.getMessage(), e);
    }
  }

  /** A host that is neither killed nor drained. */
  Host last() {
    return node(size() - 1);
  }

  /** The groups of the demo in their order, as far as the last host knows them. */
  List<GroupInfo> groups() {
    return IntStream.range(0, plan.groups()).mapToObj(DemoPlan::group)
        .flatMap(name -> last().group(name).stream()).toList();
  }

  /** How many groups have a copy at that host, also one that is leaving. */
  long copiesAt(int host) {
    NodeId name = NodeId.of(id(host));
    return groups().stream()
        .filter(group -> group.hosts().contains(name) || group.leaving().contains(name)).count();
  }

  /** The first copies of all groups as one state, their second copies as another, and so on. */
  Map<String, Optional<byte[]>> states() throws InterruptedException {
    List<GroupInfo> groups = groups();
    Map<String, Optional<byte[]>> states = new LinkedHashMap<>();
    for (int copy = 0; copy < groups.get(0).hosts().size(); copy++) {
      List<CompletionStage<ReadOutcome>> reads = new ArrayList<>();
      for (GroupInfo group : groups) {
        reads.add(read(group.id().name(), group.hosts().get(copy)));
      }
      List<Ledger> ledgers = new ArrayList<>();
      for (int i = 0; i < reads.size() && ledgers.size() == i; i++) {
        AcknowledgedWritesCheck.state(reads.get(i)).map(Ledger::of).ifPresent(ledgers::add);
      }
      if (ledgers.size() == groups.size()) {
        states.put("copy " + copy, Optional.of(Ledger.joined(ledgers).bytes()));
      } else {
        GroupInfo silent = groups.get(ledgers.size());
        states.put(silent.id().name() + " at " + silent.hosts().get(copy), Optional.empty());
      }
    }
    return states;
  }

  /** Each group has its own positions in the log, so this is a linearizable read at that copy. */
  private CompletionStage<ReadOutcome> read(String group, NodeId at) {
    Host host = node(index(at.name()));
    return host == null ? CompletableFuture.completedStage(new ReadOutcome.Unavailable("killed"))
        : host.replica(group).thenCompose(node -> node.orElseThrow().read(LedgerMachine.readAll()));
  }
}
