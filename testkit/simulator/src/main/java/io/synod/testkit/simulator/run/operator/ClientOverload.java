package io.synod.testkit.simulator.run.operator;

import io.synod.api.replication.Outcome;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.workload.Crowd;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Several clients ask for more than the state machines can do within the clients' time-out. What is
 * applied must reach its callers, and the rest must be rejected ({@code OverloadIsRefused}). The
 * oracles check that no rejected command is applied.
 */
record ClientOverload(Site site) {
  /** So many commands fit into a time-out, and twice as many threads wait. */
  private static final int FITTING = 100;
  /** From so many first commands, a node learns what a command costs. */
  private static final int FIRST_COMMANDS = 8;

  void run(SeededRandom random) {
    Console console = site.console();
    Duration timeout = Duration.ofSeconds(4 + random.nextInt(7));
    int clients = 2 + random.nextInt(19);
    long each = timeout.toNanos() / FITTING;
    List<SimulatedNode> replicas = console.replicas();
    replicas.forEach(replica -> replica.speed().onlyCommandsTake(each));
    for (int i = 0; i < FIRST_COMMANDS; i++) {
      console.applies(replicas.get(0), timeout.toNanos());
    }
    String fact = clients + " clients with a time-out of " + timeout.toSeconds() + " s keep "
        + 2 * FITTING + " commands of " + each / EventSimulator.MILLI + " ms open";
    long before = replicas.get(0).replica().count();
    long refusals = site.run().workload().refusalsOfFullGateways();
    List<Outcome> outcomes = new ArrayList<>();
    Crowd crowd = site.run().workload().crowd(clients, timeout);
    crowd.start(2 * FITTING / clients, outcomes::add);
    site.time().pass(2 * timeout.toNanos());
    crowd.stop();
    site.time().require("OverloadIsRefused", fact, () -> crowd.open() == 0,
        () -> crowd.open() + " have no outcome");
    // A request that no replica has seen cannot be withdrawn in time.
    if (site.run().workload().refusalsOfFullGateways() == refusals) {
      judge(fact, outcomes, replicas.get(0).replica().count() - before, replicas.size());
    }
    crowd.close();
    replicas.forEach(replica -> replica.speed().heal());
    console.awaitReady(console.replicas(), "all state machines are quick again");
  }

  private void judge(String fact, List<Outcome> outcomes, long applied, int replicas) {
    long answered = outcomes.stream().filter(Outcome.Applied.class::isInstance).count();
    long unknown = outcomes.stream().filter(Outcome.Indeterminate.class::isInstance).count();
    if (2 * answered < FITTING / replicas || 3 * unknown > outcomes.size()) {
      throw site.time().violated("OverloadIsRefused", fact, applied + " are applied; of "
          + outcomes.size() + " callers, " + answered + " get a result, and " + unknown
          + " do not know the outcome" + outcomes.stream()
              .filter(Outcome.Indeterminate.class::isInstance).reduce((first, last) -> last)
              .map(last -> ", such as " + last).orElse(""));
    }
  }
}
