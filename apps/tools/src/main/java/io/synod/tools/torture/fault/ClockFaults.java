package io.synod.tools.torture.fault;

import io.synod.testkit.cluster.Wait;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import io.synod.tools.torture.workload.Period;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The clocks of a server are wrong during a fault, with the library faketime. */
final class ClockFaults {
  private static final int JUMPS = 4;
  private static final int JUMP_MILLIS = 1_500;
  private static final int MAX_SECONDS = (int) TimeUnit.HOURS.toSeconds(1);
  private static final int DRIFT_MILLIS = 8_000;
  /** Longer than a lease. */
  private static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Seconds until the library reads its settings again. */
  private static final String ONCE = "1000000";

  private ClockFaults() {}

  static List<Fault> all() {
    return List.of(
        fault("clock-jump", ClockFaults::jump),
        fault("clock-drift", scene -> drift(scene, "0.96", "1.04")),
        fault("clock-drift-large", ClockFaults::largeDrift));
  }

  private static Fault fault(String name, Fault.Action action) {
    return new Fault(name, Need.CLOCK_LIBRARY, Loses.ONE_NODE, action);
  }

  /**
   * Its variant for threads would need ten times as long for each look at the clock. The usual one
   * is wrong only while it reads its settings again, so the speed of a clock is read once.
   */
  static Optional<Path> library() {
    return Stream.of("/usr/lib/x86_64-linux-gnu", "/usr/lib/aarch64-linux-gnu", "/usr/lib64",
        "/usr/lib").map(directory -> Path.of(directory, "faketime/libfaketime.so.1"))
        .filter(Files::exists).findFirst();
  }

  /** The library reads the offset of the wall clock from a file. */
  private static void jump(Scene scene) throws IOException, InterruptedException {
    int victim = scene.victim();
    Path offset = scene.cluster.directory.resolve(TortureCluster.id(victim) + ".clock");
    scene.say("the wall clock of " + TortureCluster.id(victim) + " jumps");
    Files.writeString(offset, "+0");
    restart(scene, victim, Map.of("FAKETIME_TIMESTAMP_FILE", offset.toString(),
        "FAKETIME_CACHE_DURATION", "1", "FAKETIME_DONT_FAKE_MONOTONIC", "1"));
    for (int i = 0; i < JUMPS; i++) {
      int seconds = scene.random.nextInt(2 * MAX_SECONDS) - MAX_SECONDS;
      Files.writeString(offset, (seconds < 0 ? "" : "+") + seconds);
      Wait.pause(JUMP_MILLIS);
    }
    scene.cluster.kill(List.of(victim));
    scene.start(List.of(victim));
  }

  private static void drift(Scene scene, String slow, String fast)
      throws IOException, InterruptedException {
    int victim = scene.victim();
    String rate = scene.random.nextBoolean() ? slow : fast;
    scene.say("all clocks of " + TortureCluster.id(victim) + " run " + rate + " times as fast");
    restart(scene, victim,
        Map.of("FAKETIME", "+0 x" + rate, "FAKETIME_CACHE_DURATION", ONCE));
    Wait.pause(DRIFT_MILLIS);
    scene.cluster.kill(List.of(victim));
    scene.start(List.of(victim));
  }

  /** More than {@code synod.clock.drift-percent}: reads under leases may be stale. */
  private static void largeDrift(Scene scene) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    drift(scene, "0.5", "2");
    scene.workload.ignoreLeases(new Period(begin, System.nanoTime() + LEASE_NANOS));
  }

  private static void restart(Scene scene, int victim, Map<String, String> clock)
      throws IOException, InterruptedException {
    scene.cluster.kill(List.of(victim));
    Map<String, String> environment = new TreeMap<>(clock);
    environment.put("LD_PRELOAD", library().orElseThrow().toString());
    scene.cluster.start(victim, environment);
    scene.awaitStart(victim);
  }
}
