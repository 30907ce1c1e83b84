package io.synod.commands.node;

import io.synod.abd.AbdSettings;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Slot;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.quorum.ToleratedFailures;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.NodeConfig;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What {@code synod explain} shows for atomic registers. They have no leader and no log, so the
 * costs are those of a write instead of a command.
 */
final class AbdExplanation {
  private static final List<Slot> SLOTS = List.of(Slot.QUORUM, Slot.STORAGE, Slot.TRANSPORT);
  /** First the copy of the writer, then those of a write quorum. */
  private static final int FORCED_LOGS = 2;

  private final NodeConfig config;
  private final QuorumSystem quorums;
  /** Empty if every node may write. */
  private final String writer;

  AbdExplanation(NodeConfig config) {
    this.config = config;
    this.quorums = CompositionProperties.quorums(config);
    this.writer = config.get(AbdSettings.WRITER);
  }

  void print(PrintWriter out) {
    out.println("atomic registers: no log, no leader, no consensus");
    SLOTS.forEach(slot -> ExplainCommand.line(config, slot, "", out));
    out.println();
    new Table("without failures", "")
        .row("replicas", String.join(", ", names(quorums.acceptors())))
        .row("failures tolerated", smallestLoss().size() - 1)
        .row("a smallest failure that stops progress", String.join(", ", smallestLoss()))
        .row("message delays of a write", messageDelays())
        .row("fsyncs of a write, one after the other", FORCED_LOGS)
        .row("read", read())
        .print(out);
    out.println();
    ExplainCommand.printAssumptions(assumptions(), out);
  }

  JsonLine json() {
    Map<String, String> modules = new LinkedHashMap<>();
    SLOTS.forEach(slot -> modules.put(slot.key(), config.modules().get(slot).name()));
    return new JsonLine()
        .put("modules", modules)
        .put("acceptors", names(quorums.acceptors()))
        .put("tolerates", smallestLoss().size() - 1)
        .put("smallestLoss", smallestLoss())
        .put("messageDelays", messageDelays())
        .put("forcedLogs", FORCED_LOGS)
        .put("reads", Map.of("LINEARIZABLE", read()))
        .put("assumptions", assumptions());
  }

  /** Without the only writer, nothing can be written. */
  private List<String> smallestLoss() {
    return writer.isEmpty()
        ? names(ToleratedFailures.smallestLoss(quorums, Set.of())) : List.of(writer);
  }

  /** The only writer need not ask the others for the highest tag. */
  private int messageDelays() {
    return writer.isEmpty() ? 4 : 2;
  }

  private String read() {
    return config.get(AbdSettings.COMPLETION).equals("off")
        ? "two round trips and one fsync"
        : "one round trip if a write quorum is known to have the value; otherwise two, and one"
            + " fsync";
  }

  private List<String> assumptions() {
    List<String> all = new ArrayList<>(List.of(
        "messages may be lost, duplicated, delayed and reordered, but not forged: safety",
        "data that was fsynced survives a crash, or the damage is detected: safety",
        "a node that has lost its store does not come back under its name: safety",
        "the members never change: safety",
        "a read quorum and a write quorum are up and connected, however slow they are: progress"));
    if (!writer.isEmpty()) {
      all.add(writer + ", the only writer, is up: progress of writes");
    }
    return all;
  }

  private static List<String> names(List<NodeId> ids) {
    return ids.stream().map(NodeId::name).toList();
  }
}
