package io.synod.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Layout;
import io.synod.host.directory.Shape;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GroupJudgeTest {
  private static final Shape SHAPE =
      new Shape("any", Collections.nCopies(3, Role.ACCEPTOR), List.of(), false);

  /** Each quorum needs the acceptor whose name comes first. */
  private record FirstDecides(List<NodeId> acceptors) implements QuorumSystem {
    @Override
    public boolean isReadQuorum(Set<NodeId> some) {
      return some.contains(acceptors.get(0));
    }

    @Override
    public boolean isWriteQuorum(Set<NodeId> some) {
      return isReadQuorum(some);
    }
  }

  private static GroupEntry group(long... numbers) {
    List<Copy> copies = LongStream.of(numbers)
        .mapToObj(number -> new Copy(number, NodeId.of("h" + number), number)).toList();
    return new GroupEntry(new GroupId("g", 1), 1, SHAPE, copies, 1, false,
        new Layout(copies, List.of(), 0, false, false, false), 0, Optional.empty());
  }

  @Test
  void groupsOfOneShapeAreJudgedByTheirOwnQuorums() {
    ConfigurationRules rules = new ConfigurationRules(all -> new FirstDecides(all.acceptors()),
        NodeTraits.of(Map.of(), Settings.DEFAULTS));
    GroupJudge judge =
        new GroupJudge(shape -> Optional.of(new ShapeRules(rules, "first", Optional.empty())));

    assertThat(judge.mayWork(group(4, 2, 3), copy -> copy.number() != 4)).isTrue();
    assertThat(judge.mayWork(group(5, 6, 7), copy -> copy.number() != 5)).isFalse();
  }
}
