package io.synod.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.synod.testkit.linearizability.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Redis clients that increment all the time while nodes come and go. Each retries an increment
 * under the same number, at any node, until it is acknowledged. On a counter of its own its n-th
 * increment must yield n: less means that one was lost, more that one took effect twice. Every
 * second increment goes to a counter that all share.
 *
 * <p>They run at full speed in {@link #during} and {@link #awaitMore}, and a little longer.
 * Otherwise they send about twenty commands per second together, because a new JVM needs
 * milliseconds of processor time for each.
 */
public final class Incrementers implements AutoCloseable {
  /** The nodes that the clients use, by their indexes. */
  public interface Nodes {
    List<Integer> members();

    Jedis redis(int index);

    /** Waits until all members hold the same keys and values; returns them. */
    Map<String, String> awaitAgreement();
  }

  private static final int FULL_SPEED_AFTER_GOAL = 5;
  private static final int SOME = 5;
  private static final long PAUSE_MILLIS = 50;

  private final Nodes cluster;
  private final AtomicLong longestNanos = new AtomicLong();
  private final String name;
  private final List<Thread> threads = new ArrayList<>();
  private final List<AtomicLong> own = new ArrayList<>();
  private final AtomicLong shared = new AtomicLong();
  private final AtomicReferenceArray<String> refused;
  private final CountDownLatch stop = new CountDownLatch(1);
  private final Semaphore hurry = new Semaphore(0);
  private final AtomicBoolean abandoned = new AtomicBoolean();
  private final ConcurrentLinkedQueue<String> wrong = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<Operation> history = new ConcurrentLinkedQueue<>();
  private volatile List<Long> fullSpeedUntil;

  public Incrementers(Nodes cluster, String name, int clients) {
    this.cluster = cluster;
    this.name = name;
    this.refused = new AtomicReferenceArray<>(clients);
    for (int i = 0; i < clients; i++) {
      int client = i;
      own.add(new AtomicLong());
      Thread thread = new Thread(() -> run(client), name + "-" + i);
      thread.setDaemon(true);
      threads.add(thread);
    }
    fullSpeedUntil = after(0);
    threads.forEach(Thread::start);
  }

  private void run(int client) {
    int node = cluster.members().get(client % cluster.members().size());
    long sequence = 0;
    long answered = System.nanoTime();
    while (!abandoned.get()) {
      try (Jedis redis = cluster.redis(node)) {
        do {
          increment(redis, client, sequence, answered);
          sequence++;
          longestNanos.accumulateAndGet(System.nanoTime() - answered, Math::max);
          if (own.get(client).get() > fullSpeedUntil.get(client)) {
            pause(PAUSE_MILLIS * own.size());
          }
          answered = System.nanoTime();
        } while (stop.getCount() > 0);
        return;
      } catch (JedisException e) {
        refused.set(client, "at " + Cluster.id(node) + ": " + e.getMessage());
        if (e instanceof JedisDataException && !mayBeTriedAgain(e.getMessage())) {
          wrong.add(refused.get(client));
          return;
        }
        node = another(node);
        pause(PAUSE_MILLIS); // a node without a leader refuses at once
      } catch (AssertionError | RuntimeException e) {
        wrong.add(Thread.currentThread().getName() + " at " + sequence + ": " + e);
        return;
      }
    }
  }

  private static boolean mayBeTriedAgain(String error) {
    return Stream.of("TIMEOUT ", "UNAVAILABLE ", "BUSY ").anyMatch(error::startsWith);
  }

  private int another(int node) {
    List<Integer> others = cluster.members().stream().filter(i -> i != node).toList();
    return others.get(ThreadLocalRandom.current().nextInt(others.size()));
  }

  private void increment(Jedis redis, int client, long sequence, long firstTried) {
    String once = name + "-" + client;
    if (sequence % 2 == 1) {
      long sum = SynodCommands.incr(redis, once, sequence, name + ":shared");
      history.add(Operation.increment(client, name, sum, firstTried, System.nanoTime()));
      shared.incrementAndGet();
      return;
    }
    long answer = SynodCommands.incr(redis, once, sequence, name + ":" + client);
    assertThat(answer).isEqualTo(sequence / 2 + 1);
    own.get(client).incrementAndGet();
  }

  /** Reads the shared counter at that node, for the history. */
  public void readAt(int node) {
    long asked = System.nanoTime();
    try (Jedis redis = cluster.redis(node)) {
      long value = Long.parseLong(redis.get(name + ":shared"));
      history.add(Operation.read(own.size(), name, value, asked, System.nanoTime()));
    }
  }

  /** The operations on the shared counter. Complete after {@link #endAndCheck}. */
  public List<Operation> history() {
    return List.copyOf(history);
  }

  private void pause(long millis) {
    try {
      hurry.tryAcquire(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      abandoned.set(true);
    }
  }

  /** Waits until every client has had a few more increments acknowledged. */
  public void awaitMore() {
    awaitMore(SOME);
  }

  /** Waits until every client has had so many more increments acknowledged. */
  public void awaitMore(int each) {
    List<Long> goals = after(each);
    speedUp();
    Waiting.eventually(() -> assertThat(wrong.isEmpty()
        && IntStream.range(0, goals.size()).anyMatch(i -> own.get(i).get() < goals.get(i)))
        .as(() -> own + " instead of " + goals + "; last refused " + refused).isFalse());
    assertThat(wrong).isEmpty();
    fullSpeedUntil = after(FULL_SPEED_AFTER_GOAL);
  }

  /** Takes a step under full load, and then waits for a few more increments. */
  public void during(Executable step) {
    speedUp();
    assertDoesNotThrow(step);
    awaitMore();
  }

  private void speedUp() {
    fullSpeedUntil = after(Integer.MAX_VALUE);
    hurry.release(own.size());
  }

  private List<Long> after(int increments) {
    return own.stream().map(counter -> counter.get() + increments).toList();
  }

  /** The longest time between two acknowledgements of one client since the last call. */
  public Duration takeLongestPause() {
    return Duration.ofNanos(longestNanos.getAndSet(0));
  }

  /** Ends the clients, each after an acknowledgement, and compares what nodes hold with them. */
  public void endAndCheck() {
    stop.countDown();
    join();
    assertThat(threads).as("every client got its last increment acknowledged")
        .noneMatch(Thread::isAlive);
    assertThat(wrong).isEmpty();
    Map<String, String> held = cluster.awaitAgreement();
    for (int i = 0; i < own.size(); i++) {
      assertThat(held).containsEntry(name + ":" + i, Long.toString(own.get(i).get()));
    }
    assertThat(held).containsEntry(name + ":shared", Long.toString(shared.get()));
  }

  private void join() {
    try {
      for (Thread thread : threads) {
        thread.join(ChildProcess.TIMEOUT.toMillis());
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    }
  }

  @Override
  public void close() {
    stop.countDown();
    abandoned.set(true);
    join();
  }
}
