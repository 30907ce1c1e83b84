package io.synod.replication.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Kept answers are replicated state, so they must not depend on how they are divided into runs. */
class ResultRunsTest {
  private static final int MAX_BYTES = 300;

  private final List<Answer> expected = new ArrayList<>();
  /** So many of them have lost their results. */
  private int dropped;

  private record Answer(long session, long sequence, int bytes) {}

  @Test
  void runsBehaveLikeOneListOfAnswers() {
    Random random = new Random(1);
    ResultCache cache = new ResultCache();
    List<Session> sessions =
        LongStream.rangeClosed(1, 3).mapToObj(id -> new Session(id, cache, 0, 0)).toList();
    for (int step = 0; step < 500; step++) {
      Session session = sessions.get(random.nextInt(sessions.size()));
      confirm(session, session.last() + 1 - (long) random.nextInt(3) * random.nextInt(40));
      for (int left = random.nextInt(3) * random.nextInt(60); left > 0; left--) {
        int bytes = random.nextInt(50) == 0 ? MAX_BYTES + 1 : random.nextInt(8);
        session.answer(new Outcome.Applied(InstanceId.of(session.last() + 1), new byte[bytes]));
        cache.limit(MAX_BYTES);
        expected.add(new Answer(session.number(), session.last(), bytes));
        while (expected.stream().skip(dropped).mapToInt(Answer::bytes).sum() > MAX_BYTES) {
          Answer full = expected.get(dropped);
          expected.set(dropped++, new Answer(full.session, full.sequence, -1));
        }
      }

      List<Answer> inOrder = new ArrayList<>();
      cache.forEach((id, outcome) -> inOrder.add(answer(id, outcome)));
      assertThat(inOrder).isEqualTo(expected).hasSize(cache.count());
      assertThat(expected).allMatch(one ->
          one.equals(answer(one.session, sessions.get((int) one.session - 1).kept(one.sequence))));
    }
  }

  private void confirm(Session session, long below) {
    session.answered(below);
    expected.removeIf(one -> one.session == session.number() && one.sequence < below);
    dropped = (int) expected.stream().filter(one -> one.bytes < 0).count();
  }

  private static Answer answer(long session, Outcome outcome) {
    return outcome instanceof Outcome.Applied applied
        ? new Answer(session, applied.instance().number(), applied.result().length)
        : new Answer(session, ((Outcome.ResultDropped) outcome).instance().number(), -1);
  }
}
