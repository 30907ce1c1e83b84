package io.synod.tools.torture.fault;

import io.synod.tools.network.Programs;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.fault.Fault.Loses;
import io.synod.tools.torture.fault.Fault.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The disk of a node forces nothing, forces slowly, or fails once. The program strace changes these
 * system calls of the thread that writes the journal.
 */
final class SyncFaults {
  private static final String CALLS = "fsync,fdatasync,msync";
  /** Linux shortens the names of threads. */
  private static final String THREAD = "synod-journal";
  private static final int SLOW_MICROS = 400_000;
  /** Longer than any fault. */
  private static final int HANGS_MICROS = 2_000_000_000;

  private SyncFaults() {}

  static List<Fault> all() {
    return List.of(
        new Fault("sync-slow", Need.STRACE, Loses.NOTHING,
            scene -> change(scene, "delay_enter=" + SLOW_MICROS, "is slow")),
        new Fault("sync-hangs", Need.STRACE, Loses.NOTHING,
            scene -> change(scene, "delay_enter=" + HANGS_MICROS, "fsyncs nothing")),
        new Fault("sync-fails", Need.STRACE, Loses.ONE_NODE, SyncFaults::fail));
  }

  static boolean isPossible() {
    return Programs.succeeds("strace", "-qq", "-o", "/dev/null", "true");
  }

  private interface Hold {
    void run() throws InterruptedException;
  }

  private static void change(Scene scene, String change, String text)
      throws IOException, InterruptedException {
    int victim = scene.victim();
    scene.say("the disk of " + TortureCluster.id(victim) + " " + text);
    inject(scene, victim, change, () -> scene.holdWithout(victim));
  }

  /** The kernel may drop what it could not write, so the node must not go on. */
  private static void fail(Scene scene) throws IOException, InterruptedException {
    int victim = scene.victim();
    String id = TortureCluster.id(victim);
    scene.say("the disk of " + id + " fails once");
    if (!inject(scene, victim, "error=EIO:when=1", scene::hold)) {
      scene.say(id + " has not used its disk"); // an idle auxiliary, or a member that was removed
    } else if (scene.cluster.process(victim).exitCode(scene.timeLimit().toMillis()).isEmpty()) {
      scene.finding(id + " goes on after its disk has failed");
    } else {
      scene.say(id + " has stopped: " + scene.cluster.lastWords(victim));
      scene.start(List.of(victim));
    }
  }

  /** Returns whether a call has failed. */
  private static boolean inject(Scene scene, int victim, String change, Hold hold)
      throws IOException, InterruptedException {
    Path calls = scene.cluster.directory.resolve("strace.log");
    Process strace = new ProcessBuilder("strace", "-qq", "-o", calls.toString(),
        "-p", journalThread(scene.cluster.process(victim).pid()),
        "-e", "trace=" + CALLS, "-e", "inject=" + CALLS + ":" + change)
        .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    try {
      hold.run();
      if (!strace.isAlive() && strace.exitValue() != 0 && scene.cluster.isAlive(victim)) {
        throw new IOException("strace may not trace the servers: run the command as root, or"
            + " choose other --faults");
      }
    } finally {
      strace.destroy();
      strace.waitFor();
    }
    return Files.readString(calls).contains("(INJECTED)");
  }

  private static String journalThread(long process) throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + process + "/task"))) {
      for (Path thread : (Iterable<Path>) threads::iterator) {
        if (Files.readString(thread.resolve("comm")).startsWith(THREAD)) {
          return thread.getFileName().toString();
        }
      }
    }
    throw new IOException("process " + process + " has no thread " + THREAD);
  }
}
