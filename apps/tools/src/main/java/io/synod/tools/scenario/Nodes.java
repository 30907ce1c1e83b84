package io.synod.tools.scenario;

import io.synod.api.membership.Seat;
import io.synod.api.replication.StateMachine;
import io.synod.commands.site.SiteLayout;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.MasterGroup;
import io.synod.tools.cluster.NodeStarter;
import io.synod.tools.cluster.SynodStarter;
import io.synod.tools.cluster.Wiring;
import io.synod.tools.load.CountingMachine;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Describes nodes in this process. They count commands, with default settings, unless changed. */
public final class Nodes {
  private final Run run;
  private final int members;
  private final Map<String, String> keys = new LinkedHashMap<>();
  private String name = Run.CLUSTER;
  private Supplier<StateMachine> machines = CountingMachine::new;
  private NodeStarter starter = new SynodStarter();
  private Optional<Wiring> wiring = Optional.empty();
  private SiteLayout sites = SiteLayout.NONE;
  private Optional<Seat> witness = Optional.empty();

  Nodes(Run run, int members) {
    this.run = run;
    this.members = members;
  }

  public Nodes named(String cluster) {
    name = cluster;
    return this;
  }

  /** Adds configuration keys. */
  public Nodes keys(Map<String, String> more) {
    keys.putAll(more);
    return this;
  }

  public Nodes machines(Supplier<StateMachine> other) {
    machines = other;
    return this;
  }

  public Nodes starter(NodeStarter other) {
    starter = other;
    return this;
  }

  /** The run closes it. Addresses beyond the members are for nodes that start later. */
  public Nodes wiring(Wiring other) {
    wiring = Optional.of(run.own(other));
    return this;
  }

  public Nodes sites(SiteLayout other) {
    sites = other;
    return this;
  }

  public Nodes witness(Seat seat) {
    witness = Optional.of(seat);
    return this;
  }

  /** Starts a master if the variant needs one, then the members, and waits for a leader. */
  public LocalCluster start() throws InterruptedException {
    MasterGroup.startFor(keys, run.directory(), new SynodStarter()).ifPresent(run::own);
    LocalCluster cluster = run.own(new LocalCluster(name, members,
        wiring.orElseGet(() -> Wiring.direct(members)), run.directory(), keys, machines, starter));
    witness.ifPresent(cluster::witness);
    cluster.sites(sites);
    cluster.start();
    cluster.awaitLeader();
    return cluster;
  }
}
