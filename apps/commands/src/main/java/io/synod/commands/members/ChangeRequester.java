package io.synod.commands.members;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.ChangeRequest;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.client.AdminClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Requests a change of members and waits for its outcome, without a time limit. Asks the node
 * regularly what the change waits for, to show progress and to see that the node still runs.
 */
public final class ChangeRequester {
  private static final Duration MAX = Duration.ofDays(1);
  private static final Duration LOOK = Duration.ofSeconds(5);
  private static final Duration SILENCE = Duration.ofSeconds(30);

  private final AdminClient client;
  private final Duration betweenLooks;
  private final Consumer<String> show;

  public ChangeRequester(AdminClient client, Duration betweenLooks, Consumer<String> show) {
    this.client = client;
    this.betweenLooks = betweenLooks;
    this.show = show;
  }

  /**
   * Returns the answer when the change is active. Throws an exception with the reason if the change
   * is refused or if its outcome is unknown.
   */
  public JsonNode run(ChangeRequest request) {
    // Fails if the node cannot be reached. Then it is certain that nothing was changed.
    client.get("/members", LOOK);
    try {
      return await(client.postLater("/members", request.toJson(), MAX));
    } catch (CommandFailedException e) {
      throw e.getCause() instanceof IOException ? CommandFailedException.failed(e.getMessage()
          + "; it is not known whether the change takes effect: 'synod members list' at any node"
          + " shows it", e) : e;
    }
  }

  private JsonNode await(CompletableFuture<JsonNode> answer) {
    long start = System.nanoTime();
    long heard = start;
    while (true) {
      Optional<JsonNode> done = client.within(answer, betweenLooks);
      if (done.isPresent()) {
        return done.get();
      }
      try {
        JsonNode members = client.get("/members", LOOK);
        heard = System.nanoTime();
        show.accept(TimeUnit.NANOSECONDS.toSeconds(heard - start) + " s: "
            + MembersReport.waitingFor(members));
      } catch (CommandFailedException e) {
        if (System.nanoTime() - heard > SILENCE.toNanos() && !answer.isDone()) {
          throw e;
        }
      }
    }
  }
}
