package io.synod.tools.sim;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.IoErrors;
import io.synod.node.variant.VariantText;
import io.synod.testkit.diagram.Diagram;
import io.synod.testkit.diagram.DiagramRange;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.SimulationReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options for the diagram of a run. */
final class DiagramOptions {
  private static final double MILLI = 1e6;

  @Option(names = "--diagram", paramLabel = "FILE",
      description = "draws the failing run, or else the first one: a page (.html) or a picture"
          + " (.svg). Without this option, a failing run is drawn into a temporary file")
  private Path file;

  @Option(names = "--from", paramLabel = "MILLIS",
      description = "where the diagram begins, in simulated milliseconds (default: shortly before"
          + " the failure)")
  private Double from;

  @Option(names = "--to", paramLabel = "MILLIS", description = "where the diagram ends")
  private Double to;

  /** Refuses a range that cannot be drawn, before any run. */
  void check() {
    if (isPart() && !wanted()) {
      throw CommandFailedException.usage(
          "--from and --to choose a part of a diagram: add --diagram FILE");
    }
    if (isPart()) {
      range(null);
    }
  }

  /** Whether the user has chosen the time that the diagram shows. */
  boolean isPart() {
    return from != null || to != null;
  }

  private DiagramRange range(SimulationReport report) {
    if (!isPart()) {
      return DiagramRange.of(report);
    }
    try {
      return DiagramRange.between(
          from == null ? 0 : (long) (from * MILLI),
          to == null ? Long.MAX_VALUE : (long) (to * MILLI));
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(
          "--from must be at least 0, and --to must be greater than --from", e);
    }
  }

  /** Whether the user wants a diagram of a run that has not failed. */
  boolean wanted() {
    return file != null;
  }

  /** Executes the run again to draw it; returns the file. */
  Path write(Simulation simulation, SimulationReport report) {
    try {
      Path target = file != null ? file : Files.createTempFile(
          "synod-" + VariantText.inFileName(report.variant()) + "-seed-" + report.seed() + "-",
          ".html");
      Diagram.of(simulation, range(report)).write(target);
      return target;
    } catch (IOException e) {
      throw CommandFailedException.failed("cannot write the diagram: " + IoErrors.withFile(e), e);
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage("cannot draw the diagram: " + e.getMessage(), e);
    }
  }
}
