package io.synod.tools.bank;

import io.synod.testkit.oracle.ViolationReporter;
import io.synod.typed.commit.TransactionResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Compares what clients were told with what the groups have done. */
final class TransferOracle {
  private final ViolationReporter reporter;
  private final List<List<String>> transfers = new ArrayList<>();
  private final List<Told> told = new ArrayList<>();

  private record Told(int transfer, TransactionResult.Status status) {}

  TransferOracle(ViolationReporter reporter) {
    this.reporter = reporter;
  }

  /** Returns the number of a new transfer among these groups. */
  int begun(List<String> names) {
    transfers.add(names);
    return transfers.size() - 1;
  }

  void told(int transfer, TransactionResult result) {
    told.add(new Told(transfer, result.status()));
    if (result.status() == TransactionResult.Status.COMMITTED) {
      reporter.used("transactions");
    }
  }

  void total(int banks, long total) {
    long expected = Bank.OPENING * Bank.ACCOUNTS * banks;
    if (total != expected) {
      reporter.violated(
          "ConstantTotal", "all accounts began with " + expected, "they have " + total);
    }
  }

  void seen(String group, Bank.Report report) {
    if (!report.overdrafts().isEmpty()) {
      reporter.violated("PreparedCanCommit", group + " has prepared " + report.overdrafts(),
          "the money was gone at the commit");
    } else if (!report.scratch().isEmpty()) {
      reporter.violated("AbortLeavesNothing", group + " has rejected " + report.scratch(),
          "a table has what that part wrote before");
    }
  }

  void ended(Map<String, Bank.Report> reports) {
    List<List<Integer>> effects = IntStream.range(0, transfers.size())
        .mapToObj(i -> transfers.get(i).stream()
            .map(group -> Collections.frequency(reports.get(group).booked(), i)).toList()).toList();
    for (int i = 0; i < effects.size(); i++) {
      if (effects.get(i).stream().distinct().count() > 1 || effects.get(i).get(0) > 1) {
        reporter.violated("EqualOutcomes", "transfer " + i + " has the groups " + transfers.get(i),
            "they have booked it " + effects.get(i) + " times");
      }
    }
    for (Told one : told) {
      if (one.status == (effects.get(one.transfer).contains(0)
          ? TransactionResult.Status.COMMITTED : TransactionResult.Status.ABORTED)) {
        reporter.violated("EqualOutcomes", "a client was " + one,
            "the groups have booked it " + effects.get(one.transfer) + " times");
      }
    }
    total(reports.size(), reports.values().stream().mapToLong(Bank.Report::total).sum());
  }
}
