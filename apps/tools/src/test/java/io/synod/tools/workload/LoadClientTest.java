package io.synod.tools.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.linearizability.Operation;
import io.synod.tools.workload.KeyRing.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** What a client records about the answers of a service. */
class LoadClientTest {
  private static final int REQUESTS = 60;

  private final ClientHistory history = new ClientHistory();

  /** Runs a client whose service gives the same answer to each request of a kind. */
  private void run(Answer answer, List<Object> accounts) {
    run(false, answer, accounts);
  }

  private void run(boolean onlyReads, Answer answer, List<Object> accounts) {
    CountDownLatch end = new CountDownLatch(REQUESTS);
    Session session = new Session() {
      @Override
      public Answer call(String... command) {
        end.countDown();
        return command[0].equals("MGET") ? new Answer.Done(accounts) : answer;
      }

      @Override
      public Answer transaction(List<String[]> commands) {
        end.countDown();
        return answer instanceof Answer.Done ? new Answer.Done(List.of(0L, 0L)) : answer;
      }

      @Override
      public void close() {}
    };
    var context =
        new ClientContext(new KeyRing(List.of(Kind.values()), 1), history, new LoadMeter(), 1);
    new LoadClient(1, onlyReads, session, context, end, 1).run();
  }

  @Test
  void aPartialTransferIsFound() {
    run(new Answer.Rejected("busy"), List.of("-1", "0", "0", "0"));

    assertThat(history.wrongTotals()).isNotEmpty().first().asString().contains("must be 0");
  }

  @Test
  void aCompleteTransferIsNoFinding() {
    run(new Answer.Rejected("busy"), List.of("-1", "0", "1", "0"));

    assertThat(history.wrongTotals()).isEmpty();
  }

  @Test
  void aRejectedChangeIsNotInTheHistory() {
    run(new Answer.Rejected("busy"), Collections.nCopies(LoadClient.ACCOUNTS, null));

    assertThat(history.rejected()).isNotEmpty();
    assertThat(history.operations()).allMatch(o -> o.kind() == Operation.Kind.READ);
  }

  @Test
  void someClientsOnlyRead() {
    run(true, new Answer.Done("1"), Collections.nCopies(LoadClient.ACCOUNTS, null));

    assertThat(history.operations()).hasSizeGreaterThanOrEqualTo(REQUESTS)
        .allMatch(o -> o.kind() == Operation.Kind.READ);
  }

  @Test
  void aChangeWithoutAnswerMayTakeEffectAtAnyTime() {
    run(new Answer.Unknown("time-out"), Collections.nCopies(LoadClient.ACCOUNTS, null));

    List<Operation> changes = new ArrayList<>(history.operations());
    changes.removeIf(o -> o.kind() == Operation.Kind.READ);
    assertThat(changes).isNotEmpty().allMatch(Operation::open);
    assertThat(history.rejected()).isEmpty();
  }
}
