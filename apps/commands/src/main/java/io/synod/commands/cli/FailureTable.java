package io.synod.commands.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.quorum.FailureCases.FailureCase;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Prints what failures do. */
public final class FailureTable {
  private FailureTable() {}

  /** Prints the field {@code failures} of an answer of a node. */
  public static void print(JsonNode failures, String title, PrintWriter out) {
    List<FailureCase> cases = new ArrayList<>();
    failures.forEach(each ->
        cases.add(new FailureCase(each.path("failure").asText(), each.path("effect").asText())));
    print(cases, title, out);
  }

  /** Prints an empty line and the table, or nothing if there is no failure to describe. */
  public static void print(List<FailureCase> failures, String title, PrintWriter out) {
    if (failures.isEmpty()) {
      return;
    }
    out.println();
    Table table = new Table(title, "then");
    failures.forEach(each -> table.row(each.failure(), each.effect()));
    table.print(out);
  }
}
