package io.synod.node.store;

import static io.synod.node.store.CheckResult.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.NodeId;
import io.synod.node.store.CheckResult.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the status with the rule as Boolean formulas, for all results of all checks. */
class StoreStatusTest {
  private record Inputs(boolean named, CheckResult newStore, CheckResult restart, CheckResult log,
      CheckResult cluster) {
    StoreStatus status() {
      return StoreStatus.of(named, newStore, restart, log, cluster);
    }

    boolean ownsVote() {
      return named || newStore.equals(PASSED);
    }

    boolean mayAnswer() {
      return restart.equals(PASSED) && log.equals(PASSED) && cluster.equals(PASSED);
    }
  }

  private static List<CheckResult> results(Reason... reasons) {
    List<CheckResult> all = new ArrayList<>(List.of(PASSED));
    for (Reason reason : reasons) {
      all.add(new CheckResult.Waiting(reason, Set.of()));
      all.add(new CheckResult.Waiting(reason, Set.of(NodeId.of("n2"))));
      all.add(new CheckResult.Refused(reason));
    }
    return all;
  }

  private static void forAllInputs(Consumer<Inputs> check) {
    for (CheckResult newStore : results(Reason.BOOTSTRAP_FORBIDDEN, Reason.CLUSTER_EXISTS,
        Reason.FOUNDING, Reason.NOT_ON_DISK, Reason.NOT_FIRST_STORE)) {
      for (CheckResult restart : results(Reason.RESTARTED, Reason.OLD_COPY)) {
        for (CheckResult log : results(Reason.LOGS_DIFFER)) {
          for (CheckResult cluster : results(Reason.SECOND_CLUSTER)) {
            check.accept(new Inputs(false, newStore, restart, log, cluster));
            check.accept(new Inputs(true, newStore, restart, log, cluster));
          }
        }
      }
    }
  }

  @Test
  void aStoreVotesExactlyIfItOwnsAVoteAndNoOtherCheckObjects() {
    forAllInputs(in -> assertThat(in.status() instanceof StoreStatus.Voting).as("%s", in)
        .isEqualTo(in.ownsVote() && in.mayAnswer()));
  }

  @Test
  void theGravestObjectionBarsTheAcceptorEvenIfAnEraNamesIt() {
    forAllInputs(in -> {
      CheckResult why = in.status() instanceof StoreStatus.Barred barred ? barred.why() : PASSED;
      assertThat(why).as("%s", in).isEqualTo(Stream.of(in.cluster(), in.log(), in.restart())
          .filter(result -> !result.equals(PASSED)).findFirst().orElse(PASSED));
    });
  }

  @Test
  void onlyTheCheckOfANewStoreLeavesItWithoutAVote() {
    forAllInputs(in -> assertThat(in.status().withoutVote()).as("%s", in)
        .isEqualTo(in.ownsVote() ? Optional.empty() : Optional.of(in.newStore())));
  }
}
