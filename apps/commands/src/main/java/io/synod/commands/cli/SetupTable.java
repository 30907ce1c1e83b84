package io.synod.commands.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Stream;

/** Prints what each member runs, so that an operator sees how far a swap is. */
public final class SetupTable {
  private static final List<String> FIELDS =
      List.of("storage", "transport", "tls", "election", "release", "register", "consensus");

  private SetupTable() {}

  /** Prints an empty line and the table, or nothing if no member has told what it runs. */
  public static void print(JsonNode members, PrintWriter out) {
    if (members.valueStream().noneMatch(member -> member.hasNonNull("release"))) {
      return;
    }
    Table table = new Table(
        Stream.concat(Stream.of("member"), FIELDS.stream()).toArray(String[]::new));
    for (JsonNode member : members) {
      table.row(Stream.concat(Stream.of("id"), FIELDS.stream())
          .map(field -> member.path(field).textValue()).toArray());
    }
    out.println();
    table.print(out);
  }
}
