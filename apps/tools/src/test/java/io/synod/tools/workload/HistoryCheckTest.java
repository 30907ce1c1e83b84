package io.synod.tools.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.testkit.linearizability.Operation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each check finds the histories of a broken cluster, and accepts those of a correct one. */
class HistoryCheckTest {
  private static final String TEXT = "text-0";
  private static final String COUNTER = "counter-0";

  private static Operation append(String part, Long length, long at) {
    return new Operation(1, TEXT, Operation.Kind.APPEND, part, null, length, at,
        length == null ? Operation.NEVER : at + 1);
  }

  private static HistoryCheck check(List<Operation> history, Operation... end) {
    return check(history, List.of(), end);
  }

  private static HistoryCheck check(
      List<Operation> history, List<Operation> rejected, Operation... end) {
    List<Operation> all = new ArrayList<>(history);
    all.addAll(List.of(end));
    return HistoryCheck.of(history, rejected, List.of(end), all);
  }

  private static Operation last(String key, Object value) {
    return Operation.read(-1, key, value, 100, 101);
  }

  @Test
  void aCorrectHistoryHasNoFinding() {
    HistoryCheck check = check(
        List.of(append("a;", 2L, 1), append("b;", null, 3), append("c;", 4L, 5),
            Operation.increment(1, COUNTER, 1L, 1, 2),
            Operation.increment(1, COUNTER, null, 3, Operation.NEVER)),
        last(TEXT, "a;c;b;"), last(COUNTER, 2L));

    assertThat(check.findings()).isEmpty();
    assertThat(check.acknowledged()).isEqualTo(3);
  }

  @Test
  void aMissingAcknowledgedAppendIsFound() {
    HistoryCheck check =
        check(List.of(append("a;", 2L, 1), append("b;", 4L, 3)), last(TEXT, "a;"));

    assertThat(check.missing()).isEqualTo(1);
    assertThat(check.findings()).anyMatch(text -> text.contains("1 of 2 acknowledged changes"));
  }

  @Test
  void theMissingAppendsOfADeletedKeyAreFound() {
    assertThat(check(List.of(append("a;", 2L, 1)), last(TEXT, null)).missing()).isEqualTo(1);
  }

  @Test
  void aDuplicateAppendIsFound() {
    HistoryCheck check = check(List.of(append("a;", 2L, 1)), last(TEXT, "a;a;"));

    assertThat(check.repeated()).isEqualTo(1);
    assertThat(check.findings()).anyMatch(text -> text.contains("more than once"));
  }

  @Test
  void missingIncrementsAreFound() {
    HistoryCheck check = check(List.of(Operation.increment(1, COUNTER, 1L, 1, 2),
        Operation.increment(1, COUNTER, 2L, 3, 4)), last(COUNTER, 1L));

    assertThat(check.missing()).isEqualTo(1);
  }

  @Test
  void duplicateIncrementsAreFound() {
    HistoryCheck check = check(List.of(Operation.increment(1, COUNTER, 1L, 1, 2),
        Operation.increment(1, COUNTER, null, 3, Operation.NEVER)), last(COUNTER, 3L));

    assertThat(check.repeated()).isEqualTo(1);
  }

  @Test
  void anAppliedRejectedAppendIsFound() {
    HistoryCheck check =
        check(List.of(append("a;", 2L, 1)), List.of(append("b;", null, 3)), last(TEXT, "a;b;"));

    assertThat(check.rejected()).isEqualTo(1);
    assertThat(check.findings()).anyMatch(text -> text.contains("although they were rejected"));
  }

  @Test
  void aStaleReadIsNotLinearizable() {
    HistoryCheck check = check(List.of(Operation.write(1, "register-0", "new", 1, 2),
        Operation.read(2, "register-0", null, 3, 4)), last("register-0", "new"));

    assertThat(check.findings()).singleElement().asString().contains("not linearizable");
  }
}
