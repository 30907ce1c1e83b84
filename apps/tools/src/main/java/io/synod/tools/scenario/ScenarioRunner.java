package io.synod.tools.scenario;

import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The mixin of each command that runs a scenario. It has the option {@code --json}. */
public final class ScenarioRunner {
  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Runs a scenario in a temporary directory, writes its report, and returns the exit code. */
  public int run(Scenario scenario) throws Exception {
    return run(new DirectoryOption(), scenario);
  }

  /** The same below the directory that the user has chosen. */
  public int run(DirectoryOption parent, Scenario scenario) throws Exception {
    StolenTime start = StolenTime.now();
    try (Run run = Run.in(parent.create("synod-" + command.name() + "-"), out()).temporary()) {
      Report report = scenario.measure(run);
      run.hideProgress();
      // Before the run is closed, so that a failure to clean up does not cost the results.
      return write(report.line(StolenTime.now().describeSince(start)));
    }
  }

  /** For a command that decides itself what becomes of the files. Leaves stdout to the JSON. */
  public Run open(Path directory) {
    return Run.in(directory, json ? err() : out());
  }

  /** Writes a report, and returns the exit code. */
  public int write(Report report) throws IOException {
    return report.write(out(), json);
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }

  public PrintWriter err() {
    return command.commandLine().getErr();
  }
}
