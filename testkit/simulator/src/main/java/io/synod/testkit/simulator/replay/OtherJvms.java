package io.synod.testkit.simulator.replay;

import io.synod.api.replication.StateMachine;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts JVMs that equal this one except for some traits, and lets them replay calls. */
final class OtherJvms {
  private static final String CHILD = "replaysForSynod";
  private static final long QUARTER_TURN = 1L << 30;
  private static final int PATIENCE_MINUTES = 2;
  /** From then on, UTF-8 is the default everywhere. */
  private static final int JAVA_WITH_ONE_CHARSET = 18;

  private final JdkInternals jdk = new JdkInternals();
  private final byte[] recipe;
  private final String classPath;

  OtherJvms(Supplier<? extends StateMachine> machines) throws IOException {
    if (Boolean.getBoolean(CHILD)) { // or JVMs would start each other without end
      throw new IOException("the simulation runs in a static initializer");
    }
    this.recipe = ObjectCopier.write(Recipe.of(machines, jdk), jdk).bytes();
    this.classPath = classPath(machines.getClass().getClassLoader());
  }

  /** Runs one JVM for each set of traits, all at the same time. */
  List<List<Reaction>> replay(List<MachineCall> calls, List<Set<Trait>> jvms) throws IOException {
    Path directory = Files.createTempDirectory("synod-replay-").toAbsolutePath();
    List<Process> started = new ArrayList<>();
    try {
      Path input = directory.resolve("calls");
      ReplayMain.writeInput(input, recipe, calls);
      for (Set<Trait> traits : jvms) {
        started.add(start(traits, input, directory.resolve("jvm" + started.size())));
      }
      List<List<Reaction>> all = new ArrayList<>();
      for (Process process : started) {
        all.add(await(process, directory.resolve("jvm" + all.size()), calls.size()));
      }
      return all;
    } finally {
      started.forEach(process -> process.destroyForcibly().onExit().join());
      try (Stream<Path> files = Files.list(directory)) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(directory);
    }
  }

  private Process start(Set<Trait> traits, Path input, Path output) throws IOException {
    // A class path can be too long for a command line.
    Path options = Files.writeString(Path.of(output + ".options"),
        "-cp \"" + classPath.replace("\\", "\\\\").replace("\"", "\\\"") + "\"",
        Charset.forName(System.getProperty("native.encoding")));
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@" + options,
        "-XX:+IgnoreUnrecognizedVMOptions", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
        "-XX:-UsePerfData", "-XX:ErrorFile=" + output + ".crash", "-XX:CompileCommand=quiet",
        "-XX:CompileCommand=exclude,java.util.ImmutableCollections$Set*::*",
        "-XX:CompileCommand=exclude,java.util.ImmutableCollections$MapN$*::*",
        "-XX:+UnlockExperimentalVMOptions",
        "-XX:hashCode=" + (traits.contains(Trait.SCATTERED_HASHES) ? 5 : 3),
        "-Dfile.encoding=" + charset(traits), "-D" + CHILD + "=true"));
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(one -> one.matches("(--add-opens=|--add-exports=|--enable-preview|-ea|-Xss).*"))
        .forEach(command::add);
    JdkInternals.SetOrder order = order(traits);
    command.addAll(List.of(ReplayMain.class.getName(), input.toString(), output.toString(),
        Long.toString(order.start()), Boolean.toString(order.ascends()), locale(traits),
        zone(traits), Boolean.toString(traits.contains(Trait.FALLING_HASHES))));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(new File(output + ".log"));
    // They may name a debugger, another collector or a charset.
    List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
        .forEach(builder.environment()::remove);
    return builder.start();
  }

  private JdkInternals.SetOrder order(Set<Trait> traits) {
    JdkInternals.SetOrder own = jdk.setOrder();
    long back = own.ascends() ? -QUARTER_TURN : QUARTER_TURN;
    return new JdkInternals.SetOrder(own.start() + (traits.contains(Trait.ROTATED_SETS) ? back : 0),
        own.ascends() != traits.contains(Trait.REVERSED_SETS));
  }

  /** Turkish has other capital letters, and a decimal comma. */
  private static String locale(Set<Trait> traits) {
    String own = Locale.getDefault().toLanguageTag();
    String other = own.startsWith("tr") ? "en-US" : "tr-TR";
    return traits.contains(Trait.LOCALE) ? other : own;
  }

  private static String zone(Set<Trait> traits) {
    if (traits.contains(Trait.EAST)) {
      return "GMT+13:45";
    }
    return traits.contains(Trait.WEST) ? "GMT-12:00" : TimeZone.getDefault().getID();
  }

  private static Charset charset(Set<Trait> traits) {
    Charset own = Charset.defaultCharset();
    if (!traits.contains(Trait.CHARSET) || Runtime.version().feature() >= JAVA_WITH_ONE_CHARSET) {
      return own;
    }
    return own.equals(StandardCharsets.UTF_8) ? StandardCharsets.US_ASCII : StandardCharsets.UTF_8;
  }

  private static List<Reaction> await(Process process, Path output, int calls) throws IOException {
    try {
      if (!process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES)) {
        throw new IOException("another JVM has not ended in " + PATIENCE_MINUTES + " minutes");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the test was interrupted", e);
    }
    if (process.exitValue() != 0 || !Files.exists(output)) {
      try (Stream<String> log =
          Files.lines(Path.of(output + ".log"), StandardCharsets.ISO_8859_1)) {
        throw new IOException("another JVM has ended with code " + process.exitValue()
            + log.filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .reduce((earlier, later) -> later).map(": "::concat).orElse(""));
      }
    }
    return ReplayMain.readOutput(output, calls);
  }

  /** Build tools load tests from the class path, the module path, or a loader of their own. */
  private static String classPath(ClassLoader ofTest) {
    Stream<String> loaded = Stream.iterate(ofTest, Objects::nonNull, ClassLoader::getParent)
        .flatMap(one -> one instanceof URLClassLoader urls ? Stream.of(urls.getURLs()) : null)
        .filter(url -> url.getProtocol().equals("file"))
        .map(url -> Path.of(URI.create(url.toString().replace(" ", "%20"))).toString());
    Stream<String> patches = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(one -> one.startsWith("--patch-module=")).map(one -> one.split("=", 3)[2]);
    Stream<String> given = Stream.of("java.class.path", "jdk.module.path")
        .map(System::getProperty).filter(Objects::nonNull);
    return Stream.concat(Stream.concat(loaded, patches), given)
        .collect(Collectors.joining(File.pathSeparator));
  }
}
