package io.synod.testkit.simulator.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Settings;
import io.synod.testkit.simulator.Variants;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultBudgetTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");

  private static FaultBudget budget(boolean stable, NodeId... nodes) {
    QuorumSystem majority =
        new Variants().multiPaxos().quorum().create(List.of(nodes), Settings.DEFAULTS);
    return new FaultBudget(majority, stable);
  }

  @Test
  void atMostAMinorityOfStoresIsDamaged() {
    FaultBudget budget = budget(true, N1, N2, N3);
    assertThat(budget.damage(N2)).isTrue();
    assertThat(budget.damage(N1)).isFalse();
    assertThat(budget.damage(N3)).isFalse();
    assertThat(budget.damage(N2)).as("it is lost already").isTrue();
    assertThat(budget.lost()).containsExactly(N2);
  }

  @Test
  void aSingleStoreIsNeverDamaged() {
    assertThat(budget(true, N1).damage(N1)).isFalse();
    assertThat(budget(true, N1, N2).damage(N1)).isFalse();
  }

  @Test
  void aConfigurationWithTheNewStoreRestoresTheBudget() {
    FaultBudget budget = budget(true, N1, N2, N3);
    assertThat(budget.damage(N2)).isTrue();
    budget.renamed(N2);
    assertThat(budget.damage(N1)).isTrue();
    assertThat(budget.damage(N2)).isFalse();
  }

  @Test
  void aStoreThatVotesAgainRestoresTheBudget() {
    FaultBudget budget = budget(false, N1, N2, N3);
    budget.plans(N2);
    budget.votesAgain(node -> true);
    assertThat(budget.mayCrash(N1)).as("n2 is to crash").isFalse();
    budget.crashed(N2);
    assertThat(budget.mayCrash(N1)).isTrue();
    budget.votesAgain(node -> false);
    budget.crashed(N1);
    assertThat(budget.mayCrash(N2)).isFalse();
  }

  @Test
  void stableNodesMayAllCrash() {
    FaultBudget budget = budget(true, N1, N2, N3);
    for (NodeId node : List.of(N1, N2, N3)) {
      assertThat(budget.mayCrash(node)).isTrue();
      budget.crashed(node);
    }
    assertThat(budget.lost()).isEmpty();
  }

  @Test
  void withVotesInMemoryOnlyAMinorityMayCrash() {
    FaultBudget budget = budget(false, N1, N2, N3);
    assertThat(budget.mayCrash(N1)).isTrue();
    budget.crashed(N3);
    assertThat(budget.mayCrash(N1)).isFalse();
    assertThat(budget.mayCrash(N3)).isTrue();
    assertThat(budget.damage(N3)).as("there is no store").isFalse();
  }
}
