package io.synod.testkit.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.history.BallotHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Collects what oracles report, and makes the parts of fabricated runs. */
public final class Recorded implements ViolationReporter {
  public static final NodeId N1 = NodeId.of("n1");
  public static final NodeId N2 = NodeId.of("n2");
  public static final NodeId N3 = NodeId.of("n3");
  public static final NodeRun L1 = new NodeRun(N1, new Incarnation(11), 1, true);
  public static final NodeRun L2 = new NodeRun(N2, new Incarnation(12), 1, true);
  static final NodeRun L3 = new NodeRun(N3, new Incarnation(13), 1, true);
  public static final Configuration THREE = new Configuration(
      List.of(Member.initial("n1", "a:1"), Member.initial("n2", "b:1"),
          Member.initial("n3", "c:1")), "majority");
  public static final Ballot LOW = new Ballot(1, N1, 0);
  public static final Ballot HIGH = new Ballot(2, N2, 0);

  private final List<String> properties = new ArrayList<>();
  private final List<String> facts = new ArrayList<>();

  @Override
  public void violated(String property, String first, String second) {
    properties.add(property);
    facts.add(first + " | " + second);
  }

  public void green() {
    assertThat(facts).isEmpty();
  }

  /** Exactly this oracle has reported, and its facts name this. */
  public void red(Class<? extends Oracle> oracle, String named) {
    red(oracle.getSimpleName(), named);
  }

  public void red(String property, String named) {
    assertThat(properties).containsOnly(property);
    assertThat(facts.get(0)).contains(named);
  }

  public static Value value(int number) {
    return Value.of(new byte[] {1, (byte) number});
  }

  public static InstanceId at(long number) {
    return InstanceId.of(number);
  }

  public static NodeRun restarted(NodeRun run) {
    return new NodeRun(run.node(), run.incarnation(), run.number() + 1, run.stable());
  }

  static BallotHistory ledger() {
    return new BallotHistory(configuration -> new Majority(configuration.acceptors()));
  }

  private record Majority(List<NodeId> acceptors) implements QuorumSystem {
    @Override
    public boolean isReadQuorum(Set<NodeId> answered) {
      return answered.size() * 2 > acceptors.size();
    }

    @Override
    public boolean isWriteQuorum(Set<NodeId> voted) {
      return isReadQuorum(voted);
    }

    @Override
    public long quorumWatermark(long[] reached) {
      long[] sorted = reached.clone();
      Arrays.sort(sorted);
      return sorted[(sorted.length - 1) / 2];
    }
  }
}
