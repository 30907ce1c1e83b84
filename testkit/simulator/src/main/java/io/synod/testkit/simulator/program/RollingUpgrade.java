package io.synod.testkit.simulator.program;

import io.synod.api.replication.OlderReleaseException;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.machine.OutdatedRelease;
import io.synod.testkit.simulator.run.ProgramRun;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A new release of the application is installed, and the machines restart one after the other. No
 * member may be stopped by the new version.
 */
public final class RollingUpgrade {
  private static final long LOOK = 100 * EventSimulator.MILLI;
  private static final int LOOKS_PER_RESTART = 7;

  private final Set<NodeRun> upgraded = new HashSet<>();
  /** Replicas that all their peers have known as members, ever since the installation. */
  private final Set<NodeRun> steady = new HashSet<>();
  /** Empty until the release is installed. */
  private Optional<Network> installed = Optional.empty();

  /** Installs the release between these two times from now. */
  public void plan(Network network, long fromNanos, long toNanos) {
    SeededRandom random = network.run().simulator().stream("upgrade");
    network.after(random.nextLong(fromNanos, toNanos), () -> {
      installed = Optional.of(network);
      network.run().replicas().forEach(replica -> steady.add(replica.run()));
      look(network, random, 0);
    });
  }

  /** That replica starts. Returns whether it has the new release. */
  public boolean starts(NodeRun replica) {
    installed.ifPresent(any -> upgraded.add(replica));
    return installed.isPresent();
  }

  private void look(Network network, SeededRandom random, int number) {
    List<ProgramRun.Replica> all = network.run().replicas();
    forgetRemoved(all);
    if (number % LOOKS_PER_RESTART == 0) {
      firstOld(random.shuffled(all)).ifPresent(old -> network.run().restart(old.machine()));
    }
    network.after(LOOK, () -> look(network, random, number + 1));
  }

  private void forgetRemoved(List<ProgramRun.Replica> all) {
    for (ProgramRun.Replica replica : all) {
      if (all.stream().anyMatch(peer -> peer.group().equals(replica.group())
          && !peer.members().learners().contains(replica.run().node()))) {
        steady.remove(replica.run());
      }
    }
  }

  private Optional<ProgramRun.Replica> firstOld(List<ProgramRun.Replica> replicas) {
    return replicas.stream().filter(replica -> !upgraded.contains(replica.run())).findFirst();
  }

  /** Empty once all replicas run the new release. */
  public Optional<String> waiting() {
    return installed.isEmpty() ? Optional.of("the new release is not installed")
        : firstOld(installed.get().run().replicas())
            .map(replica -> replica.run() + " still runs the old release");
  }

  /** The machine of that replica, which may stop only if it has joined with the old release. */
  public StateMachine watch(StateMachine machine, String group, NodeRun replica) {
    return new Watched(machine, group, replica);
  }

  /** The machine that {@link #watch} has got; any other one as it is. */
  static StateMachine unwatched(StateMachine machine) {
    return machine instanceof Watched watched ? watched.own() : machine;
  }

  private final class Watched extends ForwardingMachine {
    private final String group;
    private final NodeRun run;

    Watched(StateMachine inner, String group, NodeRun run) {
      super(inner);
      this.group = group;
      this.run = run;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      try {
        return super.apply(context, command);
      } catch (OlderReleaseException e) {
        throw outdated(e);
      }
    }

    @Override
    public void applyNote(ByteBuffer note) {
      try {
        super.applyNote(note);
      } catch (OlderReleaseException e) {
        throw outdated(e);
      }
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
      try {
        super.restore(snapshot);
      } catch (IOException e) {
        if (e.getCause() instanceof OlderReleaseException older) {
          throw outdated(older);
        }
        throw e;
      }
    }

    StateMachine own() {
      return inner;
    }

    private RuntimeException outdated(OlderReleaseException cause) {
      if (installed.isEmpty() || upgraded.contains(run)) {
        return cause;
      }
      forgetRemoved(installed.get().run().replicas());
      if (steady.contains(run)) {
        installed.get().findings().violated("VersionAwaitsMembers",
            run + " is a member of " + group + ", and no version may exclude it",
            "it stops: " + cause.getMessage());
      }
      return new OutdatedRelease(cause);
    }
  }
}
