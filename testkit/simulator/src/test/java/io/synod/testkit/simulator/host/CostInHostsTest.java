package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.model.NodeId;
import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.host.HostContext;
import io.synod.host.directory.GroupEntry;
import io.synod.host.replica.HostedReplica;
import io.synod.testkit.decorator.ForwardingEnvironment;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What commands and restarts cost in all hosts together, with the periodic tasks. */
@Tag("simulation")
class CostInHostsTest {
  private static final int SEEDS = 3;

  private final Counts counts = new Counts();
  private final Random random = new Random(1);
  private long sent;

  /** Each acceptor votes once, and each but the leader's gets a 2a and sends a 2b. */
  @ParameterizedTest
  @CsvSource({"multi-paxos, 3", "cheap-paxos, 2", "vertical-paxos, 2"})
  void commandCostsOnlyItsVotes(String variant, int acceptors) {
    double messages = 0;
    double records = 0;
    double syncs = 0;
    // The cost of a single run depends on its drawn delays.
    for (int seed = 1; seed <= SEEDS; seed++) {
      double commands = submitForTenSeconds(new ScriptedHosts(variant, counts, seed));
      assertThat(commands).isGreaterThan(1_000);
      messages += counts.messages / commands / (2 * (acceptors - 1));
      records += counts.records / commands / acceptors;
      syncs += counts.syncs / commands / acceptors;
    }
    assertThat(List.of(messages, records, syncs))
        .as("messages, records and fsyncs, as multiples of the least")
        .allSatisfy(sum -> assertThat(sum / SEEDS).isBetween(0.99, 1.1));
  }

  /** It includes the simulator and its oracles, and is less if the JVM optimizes fully. */
  @Test
  void commandAllocatesLittle() {
    submitForTenSeconds(new ScriptedHosts("multi-paxos", counts, 1)); // loads the classes
    long commands = submitForTenSeconds(new ScriptedHosts("multi-paxos", counts, 1));
    assertThat(counts.allocatedBytes() / commands).isBetween(1_000L, 35_000L);
  }

  private long submitForTenSeconds(ScriptedHosts hosts) {
    hosts.create();
    hosts.clients().finish();
    hosts.run(3);
    counts.clear();
    sent = 0;
    RunningReplica leader = hosts.replica(0);
    leader.post(replica -> submit(hosts, leader, replica));
    hosts.run(10);
    return sent;
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos", "vertical-paxos"})
  void restartOfAnotherHostWakesNoReplica(String variant) {
    ScriptedHosts hosts = quiescent(variant);

    hosts.restart(hosts.spare());
    hosts.run(15);

    assertThat(counts.ofGroup).isEmpty();
  }

  @Test
  void failureOfAFollowerWakesNoLeaderThatKeepsItsQuorum() {
    ScriptedHosts hosts = quiescent("multi-paxos");

    hosts.stop(hosts.host(1));
    hosts.run(15);

    assertThat(counts.ofGroup).isEmpty();
  }

  /** The leader would begin a new era to give it a vote. */
  @Test
  void restartedReplicaDoesNotSayThatItHasNoVote() {
    ScriptedHosts hosts = quiescent("multi-paxos");

    hosts.restart(hosts.host(0));
    hosts.run(15);

    assertThat(counts.ofGroup).isNotEmpty().noneMatch(ReconfigMessage.class::isInstance);
  }

  /** The second restart gives it an epoch that the heartbeats of its peers do not name. */
  @ParameterizedTest
  @CsvSource({"multi-paxos, 2", "vertical-paxos, 1"})
  void restartOfAFollowerCostsNoRound(String variant, int peers) {
    ScriptedHosts hosts = quiescent(variant);
    for (int restart = 0; restart < 2; restart++) {
      counts.clear();
      hosts.restart(hosts.host(1));
      hosts.run(8);
      assertThat(counts.ofGroup.size()).isBetween(1, 25 * peers);
    }
  }

  private ScriptedHosts quiescent(String variant) {
    ScriptedHosts hosts = new ScriptedHosts(variant, counts);
    hosts.create();
    hosts.clients().finish();
    hosts.run(15);
    counts.clear();
    return hosts;
  }

  private void submit(ScriptedHosts hosts, RunningReplica leader, HostedReplica replica) {
    Command command = new Command(Long.MAX_VALUE, ++sent, false);
    leader.group().observer().invoked(command);
    byte[] content = hosts.application().commands().apply(random);
    replica.machine().submit(CheckedStateMachine.encode(command, content),
        outcome -> leader.post(same -> submit(hosts, leader, same)));
  }

  private static final class Counts implements HostAlteration {
    private final List<Message> ofGroup = new ArrayList<>();
    private long messages;
    private long records;
    private long syncs;
    private long allocatedBefore;

    long allocatedBytes() {
      return ManagementFactory.getPlatformMXBean(ThreadMXBean.class)
          .getCurrentThreadAllocatedBytes() - allocatedBefore;
    }

    void clear() {
      allocatedBefore += allocatedBytes();
      ofGroup.clear();
      messages = 0;
      records = 0;
      syncs = 0;
    }

    @Override
    public HostContext.Environment environment(HostContext.Environment sound, long store) {
      return new ForwardingEnvironment(sound) {
        @Override
        public void send(NodeId host, HostMessage message) {
          messages += message instanceof HostMessage.Heartbeat ? 0 : 1;
          if (message instanceof HostMessage.Envelope envelope
              && envelope.group() != GroupEntry.MASTER.generation()) {
            ofGroup.add(Labeled.contentOf(envelope.message()));
          }
          super.send(host, message);
        }
      };
    }

    @Override
    public Journal mainJournal(Journal sound) {
      return new ForwardingJournal(sound) {
        @Override
        public long appendParts(List<ByteBuffer> parts) throws StorageException {
          records++;
          return sound.appendParts(parts);
        }

        @Override
        public void sync(Journal.SyncListener listener) {
          syncs++;
          sound.sync(listener);
        }
      };
    }
  }
}
