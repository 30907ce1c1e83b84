package io.synod.tools.bank;

import java.util.Map;
import java.util.Optional;

/** The clients of one feature, with its oracle. They begin no new work once the faults end. */
interface Activity {
  /** That bank has answered for the first time. */
  void opened(String group);

  /** That bank has been inspected. */
  default void seen(String group, Bank.Report report) {}

  /** What it still waits for, given the newest report of each bank. */
  Optional<String> waiting(Map<String, Bank.Report> reports);

  /** Nobody waits for anything. */
  default void ended(Map<String, Bank.Report> reports) {}
}
