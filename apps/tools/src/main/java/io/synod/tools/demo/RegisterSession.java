package io.synod.tools.demo;

import io.synod.api.abd.AbdNode;
import io.synod.tools.workload.Answer;
import io.synod.tools.workload.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reads and writes atomic registers with the commands GET, MGET and SET. Any thread. */
final class RegisterSession implements Session {
  private static final long ANSWER_SECONDS = 30;

  private final Supplier<Optional<AbdNode>> nodes;
  private volatile boolean timedOut;

  /** Each request goes to the node that {@code nodes} gives for it. */
  RegisterSession(Supplier<Optional<AbdNode>> nodes) {
    this.nodes = nodes;
  }

  @Override
  public Answer call(String... command) {
    Optional<AbdNode> node = nodes.get();
    if (node.isEmpty()) {
      return new Answer.Rejected("the node does not run");
    }
    boolean writes = command[0].equals("SET");
    try {
      if (writes) {
        await(node.get().write(command[1], command[2].getBytes(StandardCharsets.UTF_8)));
        return new Answer.Done(null);
      }
      List<String> values = new ArrayList<>();
      for (int i = 1; i < command.length; i++) {
        values.add(await(node.get().read(command[i]))
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8)).orElse(null));
      }
      return new Answer.Done(command[0].equals("GET") ? values.get(0) : values);
    } catch (CompletionException e) {
      return writes ? new Answer.Unknown(e.toString()) : new Answer.Rejected(e.toString());
    }
  }

  private <T> T await(CompletionStage<T> request) {
    CompletableFuture<T> answer = request.toCompletableFuture();
    try {
      return answer.copy().orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
    } finally {
      if (!answer.isDone()) {
        timedOut = true;
      }
    }
  }

  /** Whether each request got a result or a failure. Even a killed node must give one. */
  boolean allAnswered() {
    return !timedOut;
  }

  @Override
  public Answer transaction(List<String[]> commands) {
    return new Answer.Rejected("atomic registers have no transactions");
  }

  @Override
  public void close() {}
}
