package io.synod.integration.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.SynodClient;
import io.synod.client.SynodClientBuilder;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.kv.Reply;
import java.io.Closeable;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A {@link SynodClient} that increments a key of its own, and checks every answer. It runs with the
 * classes of earlier releases, too, so it uses nothing of the tests and nothing that is newer.
 */
public final class CountingClient implements Runnable, Closeable {
  private static final int COMMANDS = 20;

  private final String key = UUID.randomUUID().toString();
  private final SynodClient client;
  private long count;

  /** Public for other class loaders. */
  public CountingClient(String cluster, List<String> nodes) {
    this(SynodClient.builder(cluster), nodes);
  }

  public CountingClient(SynodClientBuilder builder, List<String> nodes) {
    nodes.forEach(builder::node);
    client = builder.build();
  }

  /** Sends several commands at once, and then reads in every mode. */
  @Override
  public void run() {
    List<CompletionStage<Outcome>> sent = IntStream.range(0, COMMANDS)
        .mapToObj(i -> client.submit(KvCodec.encode(Operation.INCR, key))).toList();
    InstanceId last = InstanceId.NONE;
    for (CompletionStage<Outcome> stage : sent) {
      Outcome.Applied applied = result(stage, Outcome.Applied.class);
      count++;
      check("INCR", applied.result(), Reply.integer(count));
      last = applied.instance();
    }
    for (ReadMode mode : List.of(ReadMode.LINEARIZABLE, ReadMode.LEASE, ReadMode.STALE)) {
      check(mode + " GET", result(client.read(mode, last, KvCodec.encode(Operation.GET, key)),
          ReadOutcome.Answer.class).result(), Reply.bulk(Long.toString(count)));
    }
  }

  private static <T> T result(CompletionStage<?> stage, Class<T> expected) {
    Object outcome = stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
    if (!expected.isInstance(outcome)) {
      throw new AssertionError(outcome);
    }
    return expected.cast(outcome);
  }

  private static void check(String what, byte[] answer, byte[] expected) {
    if (!Arrays.equals(answer, expected)) {
      throw new AssertionError(what + " answers " + new String(answer, UTF_8) + " instead of "
          + new String(expected, UTF_8));
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
