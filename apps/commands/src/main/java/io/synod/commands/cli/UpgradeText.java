package io.synod.commands.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.format.Feature;
import java.io.PrintWriter;

/** Prints how far an upgrade is, for {@code synod status} and {@code synod upgrade}. */
public final class UpgradeText {
  private UpgradeText() {}

  /** Prints a table and an empty line, or nothing without members. */
  public static void printReleases(JsonNode members, PrintWriter out) {
    if (!members.isEmpty()) {
      Table table = new Table("member", "release", "highest level");
      members.forEach(member -> table.row(member.path("name").asText(),
          member.path("release").textValue(), member.path("highestLevel").asText("no answer")));
      table.print(out);
      out.println();
    }
  }

  /** Whether that answer has a level below the highest. Earlier releases name neither. */
  public static boolean isOpen(JsonNode status) {
    return status.path("level").asInt() < status.path("highestLevel").asInt();
  }

  /** Prints what finalizing would do, and an empty line; nothing if the upgrade is final. */
  public static void printWaiting(JsonNode status, PrintWriter out) {
    if (status.path("level").asInt() == Feature.NEW_LOG) {
      out.println("This node knows no level yet. A new cluster gets one when all members run.");
      out.println();
    } else if (isOpen(status)) {
      out.println("The upgrade is not final: you can roll back to a release of level "
          + status.path("level").asInt() + ".");
      out.println("'synod upgrade finalize' ends that. It raises the level to "
          + status.path("highestLevel").asInt()
          + (status.path("waitingFeatures").isEmpty() ? "." : ", which switches on:"));
      status.path("waitingFeatures").forEach(feature -> out.println("- " + feature.asText()));
      out.println();
    }
  }
}
