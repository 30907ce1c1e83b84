package io.synod.testkit.mutation;

import io.synod.api.message.HostMessage;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.ReadMode;
import io.synod.host.HostContext;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.Order;
import io.synod.host.replica.HostedReplica;
import io.synod.host.replica.Liveness;
import io.synod.host.replica.ReplicaReport;
import io.synod.node.peers.PeerNetwork;
import io.synod.replication.limits.SkippedCommand;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.decorator.ForwardingReplica;
import io.synod.testkit.simulator.NodeParts;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.host.HostAlteration;
import io.synod.testkit.simulator.host.HostOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Mutants of hosts and of their master. They need a run of hosts, so they have their own list. */
public final class HostMutants {
  private HostMutants() {}

  /** All of them: first those of hosts, then of the journal, then of the master. */
  public static List<Mutant> all() {
    return Stream.of(ofHosts(), HostJournalMutants.all(), DirectoryMutants.all())
        .flatMap(List::stream).toList();
  }

  /** One of these, or else a mutant of nodes; refuses an unknown name. */
  public static Mutant named(String name) {
    return all().stream().filter(mutant -> mutant.name().equals(name)).findFirst()
        .orElseGet(() -> Mutants.named(name));
  }

  static Mutant mutant(String name, String meaning, String rule, HostAlteration alteration) {
    return new Mutant(name, meaning, rule, alteration).in(HostOptions.USUAL_VARIANTS);
  }

  private static List<Mutant> ofHosts() {
    return List.of(
        mutant("incarnation-of-host", "a replica takes the incarnation of its host",
            "each new replica draws its own (C1)", environment(Inheriting::new)),
        mutant("old-host-goes-on", "only the replica that notices the rollback stops",
            "the whole host stops (C3)", environment((inner, store) -> new Hiding(inner))),
        mutant("skip-in-every-group", "all groups of a host skip the command that stopped one",
            "a skip names its group", new HostAlteration() {
              @Override
              public String skipped(Settings host, String group) {
                return SkippedCommand.allOf(host).stream().map(skip -> skip.position().toString())
                    .collect(Collectors.joining(","));
              }
            }),
        mutant("restart-impatient", "a restarted replica waits only two seconds for its peers",
            "it waits for each peer that runs (C4)", new HostAlteration() {
              @Override
              public PeerNetwork peers(PeerNetwork inner) {
                return new PeerNetwork() {
                  @Override
                  public boolean keepsStrangersOut() {
                    return inner.keepsStrangersOut();
                  }
                };
              }
            }),
        mutant("missing-removes", "a host removes a replica that it has called missing",
            "only the placement service removes a replica (C5)",
            environment((inner, store) -> new Removing(inner))),
        mutant("removed-while-running", "a retired replica is removed before it has stopped",
            "it stops first (C6)", environment((inner, store) -> new Hasty(inner))),
        mutant("read-by-liveness", "a leader answers reads alone while its host hears the others",
            "no read depends on the heartbeats of hosts (C8)", new HostAlteration() {
              @Override
              public NodeParts replica(NodeParts parts, ReplicaPlan plan) {
                return parts.process(process -> readsByLiveness(process, plan));
              }
            }));
  }

  private static NodeProcess readsByLiveness(NodeProcess process, ReplicaPlan plan) {
    return ReplicaMutants.replica(machine -> new ForwardingReplica(machine) {
      @Override
      public void read(ReadMode mode, InstanceId minIndex, byte[] query, Reader then) {
        boolean sure = process.leading()
            && plan.link().liveness().live().containsAll(plan.group().layout().hosts());
        inner.read(sure ? ReadMode.STALE : mode, minIndex, query, then);
      }
    }).apply(process);
  }

  private static HostAlteration environment(
      BiFunction<HostContext.Environment, Long, HostContext.Environment> change) {
    return new HostAlteration() {
      @Override
      public HostContext.Environment environment(HostContext.Environment inner, long store) {
        return change.apply(inner, store);
      }
    };
  }

  private static final class Inheriting extends ForwardingEnvironment {
    private final Incarnation ofHost;

    Inheriting(HostContext.Environment inner, long store) {
      super(inner);
      this.ofHost = new Incarnation(store);
    }

    @Override
    public HostContext.Running start(ReplicaPlan plan) {
      return inner.start(new ReplicaPlan(plan.group(), plan.copy(), ofHost,
          plan.fresh(), plan.level(), plan.master(), plan.link()));
    }
  }

  /** The host does not learn why a replica has ended. */
  private static final class Hiding extends ForwardingEnvironment {
    Hiding(HostContext.Environment inner) {
      super(inner);
    }

    @Override
    public HostContext.Running start(ReplicaPlan plan) {
      ReplicaPlan.Link link = new Silent(plan.link());
      return inner.start(new ReplicaPlan(plan.group(), plan.copy(), plan.incarnation(),
          plan.fresh(), plan.level(), plan.master(), link));
    }
  }

  private record Silent(ReplicaPlan.Link inner) implements ReplicaPlan.Link {
    @Override
    public void ended(Optional<Throwable> failure) {
      inner.ended(Optional.empty());
    }

    @Override
    public Liveness liveness() {
      return inner.liveness();
    }

    @Override
    public void restart() {
      inner.restart();
    }

    @Override
    public void send(List<Outgoing> messages) {
      inner.send(messages);
    }

    @Override
    public void ask(HostMessage.Call.Kind kind, Order order, Consumer<HostMessage.Answer> then) {
      inner.ask(kind, order, then);
    }

    @Override
    public void report(ReplicaReport report) {
      inner.report(report);
    }
  }

  private static final class Removing extends ForwardingEnvironment {
    Removing(HostContext.Environment inner) {
      super(inner);
    }

    @Override
    public void send(NodeId host, HostMessage message) {
      if (message instanceof HostMessage.Missing missing) {
        inner.erase(missing.replica(), () -> {});
      }
      inner.send(host, message);
    }
  }

  private static final class Hasty extends ForwardingEnvironment {
    Hasty(HostContext.Environment inner) {
      super(inner);
    }

    @Override
    public HostContext.Running start(ReplicaPlan plan) {
      HostContext.Running loop = inner.start(plan);
      return new HostContext.Running() {
        @Override
        public boolean offer(Consumer<HostedReplica> task, long bytes) {
          return loop.offer(task, bytes);
        }

        @Override
        public void post(Consumer<HostedReplica> task) {
          loop.post(task);
        }

        @Override
        public boolean isStuck() {
          return loop.isStuck();
        }

        @Override
        public void stop() {
          plan.link().ended(Optional.empty());
        }
      };
    }
  }
}
