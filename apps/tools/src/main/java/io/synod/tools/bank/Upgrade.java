package io.synod.tools.bank;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.typed.Announcer;
import io.synod.typed.Types;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A rolling upgrade of the application. The new release is installed, the machines restart one
 * after the other, and each new replica announces its version. No member may be stopped by the new
 * version, and in the end each bank must accept the new command.
 */
final class Upgrade implements Activity {
  private static final long LOOK = 100 * EventSimulator.MILLI;
  private static final int LOOKS_PER_RESTART = 7;

  private final Network network;
  private final ProgramRun run;
  private final ClientProcess process;
  private final Set<String> inactive = new TreeSet<>();
  private final Set<NodeRun> upgraded = new HashSet<>();
  private final Set<NodeRun> announcing = new HashSet<>();
  /** Replicas that all their peers have known as members, ever since the installation. */
  private final Set<NodeRun> steady = new HashSet<>();
  private boolean installed;

  Upgrade(Network network) {
    this.network = network;
    this.run = network.run();
    this.process = new ClientProcess(network, "upgrade");
    network.after(process.random().nextLong(EventSimulator.SECOND, 4 * EventSimulator.SECOND),
        this::install);
  }

  /** The release of a replica that starts now. */
  Types<Bank> starts(NodeRun replica) {
    if (installed) {
      upgraded.add(replica);
    }
    return installed ? Bank.NEW_TYPES : Bank.TYPES;
  }

  /** That replica stops, because a later version is active than it has. */
  void outdated(String group, NodeRun replica, Throwable why) {
    if (!installed || upgraded.contains(replica) || steady.contains(replica)) {
      network.findings().violated("VersionAwaitsMembers",
          replica + " is a member of " + group + ", and no version may exclude it",
          "it stops: " + why.getMessage());
    }
  }

  private void install() {
    installed = true;
    run.replicas().forEach(replica -> steady.add(replica.run()));
    look(0);
  }

  private void look(int number) {
    List<ProgramRun.Replica> all = run.replicas();
    for (ProgramRun.Replica replica : all) {
      if (all.stream().anyMatch(peer -> peer.group().equals(replica.group())
          && !peer.members().learners().contains(replica.run().node()))) {
        steady.remove(replica.run());
      }
      if (upgraded.contains(replica.run()) && announcing.add(replica.run())) {
        announce(replica);
      }
    }
    if (number % LOOKS_PER_RESTART == 0) {
      process.random().shuffled(all).stream().filter(replica -> !upgraded.contains(replica.run()))
          .findFirst().ifPresent(replica -> run.restart(replica.machine()));
      inactive.forEach(this::tryNewCommand);
    }
    network.after(LOOK, () -> look(number + 1));
  }

  private void announce(ProgramRun.Replica replica) {
    network.then(new Announcer(Bank.NEW_TYPES, () -> view(replica.run()), query -> {
      CompletableFuture<ReadOutcome> answer = new CompletableFuture<>();
      run.read(replica.turn(), ReadMode.LINEARIZABLE, InstanceId.NONE, query, answer::complete);
      return answer;
    }, process.submitter(replica.group()), process.time().timers()).start(), version -> {});
  }

  /** Never completes once that replica has stopped. */
  private CompletionStage<Announcer.View> view(NodeRun of) {
    CompletableFuture<Announcer.View> view = new CompletableFuture<>();
    run.replicas().stream().filter(replica -> replica.run().equals(of))
        .forEach(replica -> view.complete(new Announcer.View(of.node(), replica.members())));
    return view;
  }

  private void tryNewCommand(String group) {
    network.then(process.client(group).submitAsync(new Bank.Stamp()), version -> {
      if (version < 2) {
        network.findings().violated("VersionAwaitsMembers",
            "version " + version + " is active in " + group, "a command of version 2 is applied");
      }
      inactive.remove(group);
      network.findings().used("upgrade");
    });
  }

  @Override
  public void opened(String group) {
    inactive.add(group);
  }

  @Override
  public Optional<String> waiting(Map<String, Bank.Report> reports) {
    return inactive.stream().findFirst().map(group -> "the new version is not active in " + group)
        .or(() -> run.replicas().stream().filter(replica -> !upgraded.contains(replica.run()))
            .findFirst().map(replica -> replica.run() + " still runs the old release"));
  }
}
