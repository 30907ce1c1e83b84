package io.synod.typed.commit;

import io.synod.testkit.simulator.host.HostProgram;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Compares what clients were told with what the groups have done. */
final class TransferOracle {
  private final HostProgram.Groups groups;
  private final List<List<String>> transfers = new ArrayList<>();
  private final List<Told> told = new ArrayList<>();

  private record Told(int transfer, TransactionResult.Status status) {}

  TransferOracle(HostProgram.Groups groups) {
    this.groups = groups;
  }

  /** Returns the number of a new transfer among these groups. */
  int begun(List<String> names) {
    transfers.add(names);
    return transfers.size() - 1;
  }

  void told(int transfer, TransactionResult result) {
    told.add(new Told(transfer, result.status()));
  }

  long count(TransactionResult.Status status) {
    return told.stream().filter(one -> one.status == status).count();
  }

  void total(int banks, long total) {
    long expected = Bank.OPENING * Bank.ACCOUNTS * banks;
    if (total != expected) {
      groups.violated("ConstantTotal", "all accounts began with " + expected, "they have " + total);
    }
  }

  void seen(String group, Bank.Report report) {
    if (!report.overdrafts().isEmpty()) {
      groups.violated("PreparedCanCommit", group + " has prepared " + report.overdrafts(),
          "the money was gone at the commit");
    }
  }

  void ended(Map<String, Bank.Report> reports) {
    List<List<Integer>> effects = IntStream.range(0, transfers.size())
        .mapToObj(i -> transfers.get(i).stream()
            .map(group -> Collections.frequency(reports.get(group).booked(), i)).toList()).toList();
    for (int i = 0; i < effects.size(); i++) {
      if (effects.get(i).stream().distinct().count() > 1 || effects.get(i).get(0) > 1) {
        groups.violated("EqualOutcomes", "transfer " + i + " has the groups " + transfers.get(i),
            "they have booked it " + effects.get(i) + " times");
      }
    }
    for (Told one : told) {
      if (one.status == (effects.get(one.transfer).contains(0)
          ? TransactionResult.Status.COMMITTED : TransactionResult.Status.ABORTED)) {
        groups.violated("EqualOutcomes", "a client was " + one,
            "the groups have booked it " + effects.get(one.transfer) + " times");
      }
    }
    total(reports.size(), reports.values().stream().mapToLong(Bank.Report::total).sum());
  }
}
