package io.synod.tools.torture.cluster;

import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.network.Programs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs this command again in namespaces of its own. There it may create networks and mount file
 * systems; all of them, and all processes, disappear at its end, however it ends.
 */
public final class Sandbox {
  private static final String INSIDE = "TORTURE_SANDBOX";
  private static final List<String> UNSHARE = List.of(
      "unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc");

  /** The programs that are used inside, and their Debian packages. */
  private static final Map<String, String> PROGRAMS = new TreeMap<>(Map.of(
      "fallocate", "util-linux", "ip", "iproute2", "mkfs.ext4", "e2fsprogs",
      "nsenter", "util-linux", "perl", "perl-base", "tc", "iproute2"));

  private Sandbox() {}

  public static boolean isInside() {
    return System.getenv(INSIDE) != null;
  }

  /** Why this command cannot run in namespaces of its own; empty if it can. */
  public static Optional<String> obstacle() {
    if (!succeeds("mount -t tmpfs none /run")) {
      return Optional.of("only root can give each node a network and a disk of its own");
    }
    return Programs.missing(PROGRAMS).or(() -> succeeds("mount -t tmpfs none /run"
        + " && mkdir /run/netns && ip netns add x && nsenter --net=/run/netns/x tc qdisc show")
        ? Optional.empty() : Optional.of("this machine has no network namespaces"));
  }

  private static boolean succeeds(String script) {
    List<String> command = new ArrayList<>(UNSHARE);
    command.addAll(List.of("sh", "-c", script));
    return Programs.succeeds(command.toArray(String[]::new));
  }

  /** Runs the command line with these arguments inside; returns its exit code. */
  public static int run(List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(UNSHARE);
    command.addAll(List.of("sh", "-c", "mount -t tmpfs none /run && mount -t tmpfs none /dev/shm"
        + " && exec \"$@\"", "sh"));
    command.addAll(ServerProcess.command(List.of(), arguments.toArray(String[]::new)));
    command.remove("-Xmx256m"); // the histories and their check need more
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().put(INSIDE, "yes");
    // For the servers and for this command: admin ports on other addresses need a secret.
    builder.environment().put("SYNOD_ADMIN_TOKEN", "torture");
    Process process = builder.start();
    Thread end = new Thread(process::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(end);
    int exit = process.waitFor();
    Runtime.getRuntime().removeShutdownHook(end);
    return exit;
  }
}
