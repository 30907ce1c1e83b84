package io.synod.tools.sim;

import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Progress;
import io.synod.commands.cli.Table;
import io.synod.testkit.mutation.Mutant;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Lists all sabotages, and measures how many seeds the oracles need to find each. */
final class MutantTable {
  private final List<Mutant> all;
  private final Function<Mutant, LongFunction<Simulation>> simulations;
  private final SeedRange range;
  private final boolean json;

  MutantTable(
      List<Mutant> all, Function<Mutant, LongFunction<Simulation>> simulations,
      SeedRange range, boolean json) {
    this.all = all;
    this.simulations = simulations;
    this.range = range;
    this.json = json;
  }

  /** Prints names, meanings and rules. */
  static int list(List<Mutant> all, PrintWriter out, boolean json) {
    if (json) {
      new JsonLine().put("sabotages", all.stream().map(each -> {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", each.name());
        fields.put("meaning", each.meaning());
        fields.put("rule", each.rule());
        fields.put("variant", each.variant());
        return fields;
      }).toList()).print(out);
    } else {
      Table table = new Table("name", "what nodes do wrong", "rule broken");
      all.forEach(each -> table.row(each.name(), each.meaning(), each.rule()));
      table.print(out);
    }
    out.flush();
    return ExitCodes.DONE;
  }

  /**
   * Runs each sabotage until a seed shows it, and prints a Markdown table. Fails if a sabotage is
   * never found.
   */
  int hunt(PrintWriter out) throws InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try (Progress progress = Progress.onTerminal(json)) {
      List<Future<Optional<SimulationReport>>> hunts = new ArrayList<>();
      all.forEach(each -> hunts.add(pool.submit(() -> first(each))));
      List<Optional<SimulationReport>> found = new ArrayList<>();
      for (Future<Optional<SimulationReport>> hunt : hunts) {
        found.add(hunt.get());
        progress.show(found.size() + " of " + hunts.size() + " mutations");
      }
      print(out, found);
      return found.stream().allMatch(Optional::isPresent) ? ExitCodes.DONE : ExitCodes.FAILED;
    } catch (ExecutionException e) {
      throw new IllegalStateException("the simulator itself failed", e.getCause());
    } finally {
      pool.shutdownNow();
    }
  }

  private Optional<SimulationReport> first(Mutant mutant) {
    LongFunction<Simulation> simulation = simulations.apply(mutant);
    for (long seed = range.first(); seed <= range.last(); seed++) {
      SimulationReport report = simulation.apply(seed).run();
      if (report.firstViolation().isPresent()) {
        return Optional.of(report);
      }
    }
    return Optional.empty();
  }

  private void print(PrintWriter out, List<Optional<SimulationReport>> found) {
    Table table = new Table("name", "what nodes do wrong", "rule broken", "variant", "seeds",
        "property");
    long missed = 0;
    for (int i = 0; i < all.size(); i++) {
      Mutant each = all.get(i);
      Optional<SimulationReport> report = found.get(i);
      missed += report.isPresent() ? 0 : 1;
      table.row(
          each.name(), each.meaning(), each.rule(), each.variant(),
          report.map(r -> "" + (r.seed() - range.first() + 1)).orElse("> " + range.size()),
          report.map(SimulationReport::property).orElse("not found"));
    }
    if (json) {
      new JsonLine().put("sabotages", all.size()).put("missed", missed)
          .put("seeds", range.size()).print(out);
    } else {
      table.printMarkdown(out);
    }
    out.flush();
  }
}
