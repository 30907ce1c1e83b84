package io.synod.examples.embedding;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.runtime.Synod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Scanner;

/**
 * A node of a {@link Folder}. The arguments are its configuration file, and the directory with the
 * data of the former library. It answers these lines of its standard input: {@code append CALLER
 * NUMBER FILE TEXT}, {@code read FILE}, and {@code add ID@HOST:PORT}.
 */
public final class MovingIn {
  private static final int ATTEMPTS = 3;

  private MovingIn() {}

  /** Runs until its input ends. */
  public static void main(String[] args) throws Exception {
    Folder folder = new Folder();
    Node node = Synod.node().configuration(Path.of(args[0])).stateMachine(folder)
        .importState(() -> Folder.copyOf(Path.of(args[1])))
        .start();
    try (node; Scanner input = new Scanner(System.in, StandardCharsets.UTF_8)) {
      node.addListener(new NodeListener() {
        @Override
        public void leaderChanged(Optional<NodeId> leader) {
          System.out.println("leader: " + leader.map(NodeId::name).orElse("none"));
        }
      });
      while (input.hasNext()) {
        String request = input.next();
        String rest = input.nextLine().strip();
        System.out.println("answer: " + switch (request) {
          case "append" -> append(node, rest.getBytes(StandardCharsets.UTF_8));
          case "read" -> read(node, folder, rest);
          case "add" -> add(node, Seat.parse(rest));
          default -> "there is no request " + request;
        });
      }
    }
  }

  private static Object append(Node node, byte[] command) {
    Outcome outcome = node.submit(command).toCompletableFuture().join();
    for (int i = 1; i < ATTEMPTS && outcome instanceof Outcome.Indeterminate; i++) {
      outcome = node.submit(command).toCompletableFuture().join();
    }
    return outcome instanceof Outcome.Applied applied
        ? new String(applied.result(), StandardCharsets.UTF_8) : outcome;
  }

  private static Object read(Node node, Folder folder, String file) throws InterruptedException {
    try {
      ReadOutcome barrier = node.read(new byte[0]).toCompletableFuture().join();
      return barrier instanceof ReadOutcome.Answer ? folder.lines(file) : barrier;
    } catch (IOException e) {
      return e;
    }
  }

  private static Object add(Node node, Seat seat) {
    ChangeOutcome outcome =
        node.membership().change(new Change.Add(seat), step -> {}).toCompletableFuture().join();
    return outcome instanceof ChangeOutcome.Active active ? active.configuration().ids() : outcome;
  }
}
