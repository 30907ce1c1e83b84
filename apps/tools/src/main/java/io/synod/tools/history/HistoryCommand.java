package io.synod.tools.history;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.IoErrors;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.commands.cli.Tool;
import io.synod.testkit.linearizability.HistoryFile;
import io.synod.testkit.linearizability.LinearizabilityChecker;
import io.synod.testkit.linearizability.Model;
import io.synod.testkit.linearizability.Operation;
import io.synod.testkit.linearizability.ValueModel;
import io.synod.testkit.linearizability.Verdict;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.MalformedInputException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code synod history check FILE}: checks whether a recorded history is linearizable. */
@Command(name = "history", sortOptions = false, mixinStandardHelpOptions = true,
    description = "Checks a recorded history of clients' operations.",
    footer = {"", "Example: synod history check history.jsonl"})
public final class HistoryCommand implements Tool {
  @Spec
  private CommandSpec spec;

  /** The value of a key before the first operation. */
  enum Start { ABSENT, ZERO }

  @Override
  public Integer call() {
    throw CommandFailedException.usage("history needs the subcommand check; see synod history"
        + " --help");
  }

  @Command(name = "check", sortOptions = false, mixinStandardHelpOptions = true,
      description = {
        "Checks whether a history is linearizable.",
        "The file has one operation per line, as JSON:",
        "  {\"client\":3,\"key\":\"c0\",\"op\":\"add\",\"arg\":1,\"result\":17,\"invoked\":100,"
            + "\"returned\":120}",
        "op is read, write, cas (from expected to arg), add, append or delete, or get, set, incr,",
        "del. Times are whole numbers of one clock. An operation without \"returned\" has an",
        "unknown outcome: it may take effect at any later time, or never."},
      footer = {"", "Exit code 0: linearizable; 1: not linearizable, or undecided; 2: wrong file.",
        "", "Example: synod history check history.jsonl --json"})
  int check(
      @Parameters(paramLabel = "FILE", description = "a history file, such as 'demo --keep' writes")
      Path file,
      @Option(names = "--start", paramLabel = "VALUE", description = "value of a key at the start: "
          + "absent or zero (default: zero if there are only reads and additions)") Start start,
      @Option(names = "--json", description = "prints one JSON object as the last line")
      boolean json) {
    List<Operation> history = read(file);
    Verdict verdict = new LinearizabilityChecker(model(history, start)).check(history);
    PrintWriter out = spec.commandLine().getOut();
    if (history.isEmpty()) {
      PrintWriter told = json ? spec.commandLine().getErr() : out;
      told.println("The history " + file + " has no operations, so nothing was checked.");
      told.flush();
    }
    if (json) {
      line(history, verdict).print(out);
    } else if (!history.isEmpty()) {
      new Table("operations", "unknown outcome", "keys", "linearizable")
          .row(history.size(), open(history), keys(history), word(verdict)).print(out);
      if (!verdict.linearizable()) {
        out.println(verdict);
        out.flush();
      }
    }
    return verdict.linearizable() ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  private static List<Operation> read(Path file) {
    try {
      return HistoryFile.read(file);
    } catch (NoSuchFileException e) {
      throw CommandFailedException.usage("the file " + file + " does not exist", e);
    } catch (MalformedInputException e) {
      throw CommandFailedException.usage(file + " is not text in UTF-8", e);
    } catch (IOException e) {
      throw CommandFailedException.usage(IoErrors.withFile(e), e);
    }
  }

  private static Model model(List<Operation> history, Start start) {
    boolean counters = history.stream().allMatch(
        o -> o.kind() == Operation.Kind.READ || o.kind() == Operation.Kind.ADD);
    return start == Start.ZERO || start == null && counters
        ? ValueModel.counter() : ValueModel.register();
  }

  private static long open(List<Operation> history) {
    return history.stream().filter(Operation::open).count();
  }

  private static long keys(List<Operation> history) {
    return history.stream().map(Operation::key).distinct().count();
  }

  private static String word(Verdict verdict) {
    if (verdict instanceof Verdict.Undecided) {
      return "undecided";
    }
    return verdict.linearizable() ? "yes" : "NO";
  }

  private static JsonLine line(List<Operation> history, Verdict verdict) {
    JsonLine line = new JsonLine().put("operations", history.size())
        .put("unknownOutcomes", open(history)).put("keys", keys(history))
        .put("linearizable", verdict instanceof Verdict.Undecided ? null : verdict.linearizable());
    if (verdict instanceof Verdict.Violation v) {
      line.put("key", v.key()).put("culprit", v.culprit().toString()).put("prefix", v.prefix())
          .put("essential", v.essential().stream().map(Operation::toString).toList());
    } else if (verdict instanceof Verdict.Undecided undecided) {
      line.put("key", undecided.key());
    }
    return line;
  }
}
