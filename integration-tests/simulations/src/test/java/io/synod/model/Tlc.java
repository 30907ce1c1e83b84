package io.synod.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tlc2.TLC;

/** Runs the model checker through the script in docs/model. */
final class Tlc {
  static final Path MODEL = Path.of("../../docs/model").toAbsolutePath().normalize();
  private static final String JAR_PROPERTY = "tlc.jar";
  private static final Pattern DEPTH =
      Pattern.compile("The depth of the complete state graph search is (\\d+)");
  private static final int LIMIT_MINUTES = 15;

  private Tlc() {}

  /** The first step that the model does not allow, counted from 1. */
  record Rejection(Trace trace, int number, Path module) {
    TraceStep step() {
      return trace.steps().get(number - 1);
    }

    @Override
    public String toString() {
      return "the model does not allow step " + number + " of " + trace.variant().name()
          + " with seed " + trace.report().seed() + ": " + step() + ". Compare the steps in "
          + module + " with Follows in docs/model/Trace.tla";
    }
  }

  /** Empty if the model can take all steps of the trace. */
  static Optional<Rejection> validate(Trace trace, Path directory) throws Exception {
    Path module = directory.resolve(TraceModule.NAME + ".tla");
    Files.writeString(module, TraceModule.of(trace));
    Files.writeString(directory.resolve(TraceModule.NAME + ".cfg"), TraceModule.CONFIGURATION);
    String output = run(directory);
    Matcher depth = DEPTH.matcher(output);
    if (!output.contains("No error has been found") || !depth.find()) {
      throw new AssertionError("TLC could not evaluate " + module + ":\n" + output);
    }
    int next = Integer.parseInt(depth.group(1));
    return next > trace.steps().size()
        ? Optional.empty() : Optional.of(new Rejection(trace, next, module));
  }

  private static String run(Path directory) throws Exception {
    Path output = directory.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(MODEL.resolve("tlc").toString(), jar().toString())
        .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.command().add(TraceModule.NAME);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)).as("TLC ends").isTrue();
      return Files.readString(output);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static Path jar() throws URISyntaxException {
    String named = System.getProperty(JAR_PROPERTY);
    if (named == null) {
      return Path.of(TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
    Path jar = MODEL.resolve("../..").resolve(named).normalize();
    assertThat(jar).as("-D%s must name tla2tools.jar; omit it to use the TLC from Maven",
        JAR_PROPERTY).isRegularFile();
    return jar;
  }
}
