package io.synod.tools.demo;

import io.synod.server.cli.JsonLine;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.Verdict;
import java.io.PrintWriter;
import java.util.List;

/** The results of a demo, of any kind. */
interface DemoOutcome {
  /** Whether all checks succeeded. */
  boolean well();

  /** The recorded history of the clients. */
  List<Operation> history();

  /** Prints the results. */
  void printTable(PrintWriter out);

  /** The results for programs. */
  JsonLine json();

  /** The verdict as one word. */
  static String word(Verdict verdict) {
    if (verdict instanceof Verdict.Undecided) {
      return "undecided";
    }
    return verdict.linearizable() ? "yes" : "NO";
  }
}
