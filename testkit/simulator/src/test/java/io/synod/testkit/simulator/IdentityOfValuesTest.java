package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.StateMachine;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A restore may split or merge equal values. The simulator finds programs that would notice. */
class IdentityOfValuesTest {
  private static final Types<Pair> TYPES = Types.of(1, Pair.class).add(2, Kind.class)
      .add(3, Compare.class).add(4, AreSame.class);

  enum Kind {
    ONE_BOX, ONE_OPTIONAL, TWO_STRINGS;

    List<Object> twice(int number) {
      return switch (this) {
        case ONE_BOX -> Collections.nCopies(2, 1000L + number);
        case ONE_OPTIONAL -> Collections.nCopies(2, Optional.of(number));
        case TWO_STRINGS -> List.of("n" + number, "n" + number);
      };
    }
  }

  record Pair(List<Object> values) {
    boolean areSame() {
      return !values.isEmpty() && values.get(0) == values.get(1);
    }
  }

  /** Only its result shows the identity, and never the state. */
  record Compare(Kind kind, boolean byIdentity) implements Command<Pair, Boolean> {
    @Override
    public Boolean apply(Pair pair, Context context) {
      if (pair.values.isEmpty()) {
        pair.values.addAll(kind.twice(7));
      }
      return byIdentity ? pair.areSame() : pair.values.get(0).equals(pair.values.get(1));
    }
  }

  record AreSame() implements Query<Pair, Boolean> {
    @Override
    public Boolean answer(Pair pair, Context context) {
      return pair.areSame();
    }
  }

  /** No node restarts, so nothing depends on the luck of a seed. */
  private static SimulatedCluster<StateMachine> calm(Compare command) {
    return SimulatedCluster.<StateMachine>of(
        () -> new TypedStateMachine<>(TYPES, new Pair(List.of())))
        .commands(random -> TYPES.encode(command)).faults(Set.of()).nodes(1).load(2, 100)
        .seconds(1).seeds(1, 1).checkOtherJvms(false);
  }

  @ParameterizedTest
  @EnumSource
  void aResultThatDependsOnItIsFound(Kind kind) {
    assertThatThrownBy(calm(new Compare(kind, true))::check)
        .hasMessageContainingAll("SnapshotEquivalence", "==");
  }

  @Test
  void anAnswerThatDependsOnItIsFound() {
    assertThatThrownBy(
        calm(new Compare(Kind.ONE_BOX, false)).queries(any -> TYPES.encode(new AreSame()))::check)
        .hasMessageContainingAll("SnapshotEquivalence", "==");
  }

  @Test
  void aProgramThatUsesEqualsPasses() {
    assertThatCode(calm(new Compare(Kind.ONE_BOX, false))::check).doesNotThrowAnyException();
  }
}
