package io.synod.tools.cluster;

import io.synod.commands.cli.CommandFailedException;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.cluster.RealCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A cluster whose nodes are processes. One thread starts and ends them; any may ask for them. */
public abstract class ProcessCluster extends RealCluster {
  private final Map<Integer, ServerProcess> processes = new TreeMap<>();

  protected ProcessCluster(Path directory, List<NodeAddresses> addresses, int founders) {
    super(directory, addresses, founders);
  }

  /** Starts a process for a node. Does not wait for it. */
  protected synchronized void launch(
      int index, List<String> command, Map<String, String> environment) {
    processes.put(index, ServerProcess.start(directory, command, environment));
  }

  /** The last process of a node, which may have ended; null before its first start. */
  public synchronized ServerProcess process(int index) {
    return processes.get(index);
  }

  public boolean isAlive(int index) {
    ServerProcess process = process(index);
    return process != null && process.isAlive();
  }

  /** Ends servers with SIGKILL, all at the same time, and waits until they are gone. */
  public synchronized void kill(List<Integer> indexes) {
    indexes.forEach(index -> process(index).kill());
    indexes.forEach(index -> process(index).close());
  }

  /** Sends a signal, such as STOP. */
  public void signal(int index, String name) {
    try {
      Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process(index).pid())
          .inheritIO().start();
      if (kill.onExit().join().exitValue() != 0) {
        throw CommandFailedException.failed("cannot send SIG" + name + " to " + id(index));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    kill(List.copyOf(processes.keySet()));
  }
}
