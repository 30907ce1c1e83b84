package io.synod.tools.play;

import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.client.ClientSettings;
import io.synod.client.ClientTransports;
import io.synod.client.SynodClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Clients that write the numbers 1, 2, 3, … Thread-safe. */
final class PlayClients implements AutoCloseable {
  private static final int RETRY_MILLIS = 100;

  /** How fast the clients write. */
  enum Pace {
    OFF(0, 0),
    /** Slowly enough to watch each number. */
    SLOW(1, 800),
    FAST(64, 0);

    private final int outstanding;
    private final int pauseMillis;

    Pace(int outstanding, int pauseMillis) {
      this.outstanding = outstanding;
      this.pauseMillis = pauseMillis;
    }
  }

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
      task -> {
        Thread daemon = new Thread(task, "play-clients");
        daemon.setDaemon(true);
        return daemon;
      });
  private final ClientTransport transport;
  private final SynodClient client;
  private volatile Pace pace = Pace.OFF;
  private final LongAdder answers = new LongAdder();
  /** The numbers without an answer. */
  private final AtomicInteger open = new AtomicInteger();
  /** When the last answer came, or the first of the open numbers was written. */
  private volatile long waitingSince;
  private volatile OptionalLong lastSingle = OptionalLong.empty();
  private int round;
  private long number;

  PlayClients(String cluster, List<PeerAddress> nodes, String kind) {
    Settings noTimeout = Settings.DEFAULTS.with(ClientSettings.REQUEST_TIMEOUT, Duration.ofDays(1));
    transport = ClientTransports.open(kind, cluster, noTimeout);
    client = SynodClient.builder(cluster).nodes(nodes).settings(noTimeout).transport(transport)
        .executor(thread).build();
    client.submit(new byte[] {' '}); // opens the session, so that the first number is not slow
  }

  Pace pace() {
    return pace;
  }

  /** The number of answers so far. */
  long answers() {
    return answers.sum();
  }

  /** How long clients have been waiting for the next answer; 0 if they do not wait. */
  long waitingMillis() {
    return open.get() == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - waitingSince);
  }

  /** The last number of {@link #writeOne} that has got an answer. */
  OptionalLong lastSingle() {
    return lastSingle;
  }

  /** Writes one number, whatever the pace is. */
  void writeOne() {
    writeOne(client::submit);
  }

  /** Writes one number in this way. */
  void writeOne(Function<byte[], CompletionStage<Outcome>> way) {
    thread.execute(() -> {
      number++;
      long single = number;
      submit(single, way).thenAccept(outcome -> {
        if (outcome instanceof Outcome.Applied) {
          lastSingle = OptionalLong.of(single);
        }
      });
    });
  }

  private CompletionStage<Outcome> submit(
      long value, Function<byte[], CompletionStage<Outcome>> way) {
    if (open.getAndIncrement() == 0) {
      waitingSince = System.nanoTime();
    }
    return way.apply(Long.toString(value).getBytes(StandardCharsets.UTF_8))
        .thenApplyAsync(outcome -> {
          open.decrementAndGet();
          if (outcome instanceof Outcome.Applied) {
            answers.increment();
            waitingSince = System.nanoTime();
          }
          return outcome;
        }, thread);
  }

  /** Writes at this pace from now on. */
  void pace(Pace wanted) {
    thread.execute(() -> {
      pace = wanted;
      round++;
      for (int i = 0; i < wanted.outstanding; i++) {
        write(round);
      }
    });
  }

  private void write(int of) {
    if (of == round) {
      number++;
      submit(number, client::submit).thenAccept(outcome -> answered(of, outcome));
    }
  }

  private void answered(int of, Outcome outcome) {
    int pause = RETRY_MILLIS;
    if (outcome instanceof Outcome.Applied) {
      pause = pace.pauseMillis;
    }
    if (pause == 0) {
      write(of);
    } else if (!thread.isShutdown()) {
      thread.schedule(() -> write(of), pause, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void close() {
    client.close();
    transport.close();
    thread.shutdownNow();
  }
}
