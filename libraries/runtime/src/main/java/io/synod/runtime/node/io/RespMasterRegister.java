package io.synod.runtime.node.io;

import io.synod.reconfig.master.MasterConnection;
import io.synod.reconfig.master.MasterValues;
import io.synod.runtime.master.MasterKey;
import io.synod.runtime.master.MasterServers;
import io.synod.runtime.master.RespClient;
import io.synod.serving.LoopTask;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Reaches the configuration master, which is a key-value cluster. A thread of its own uses one
 * connection at a time, so that the loop never waits. A new request replaces one that has not
 * started. A request goes to each server at most once; the caller repeats it.
 */
final class RespMasterRegister implements MasterConnection, AutoCloseable {
  /** Probes write this seldom, because one master can serve many clusters. */
  private static final long WRITE_NANOS = Duration.ofSeconds(20).toNanos();

  private final MasterServers servers;
  private final MasterKey key;
  private final Consumer<LoopTask> loop;
  private final ExecutorService thread;
  private final AtomicReference<Runnable> next = new AtomicReference<>();
  private long writeDue = System.nanoTime();

  RespMasterRegister(String name, MasterServers servers, MasterKey key, Consumer<LoopTask> loop) {
    this.servers = servers;
    this.key = key;
    this.loop = loop;
    this.thread = Executors.newSingleThreadExecutor(task -> {
      Thread own = new Thread(task, name);
      own.setDaemon(true);
      return own;
    });
  }

  @Override
  public void compareAndSet(byte[] expected, byte[] update, Consumer<byte[]> then) {
    byte[] from = expected.clone();
    byte[] to = update.clone();
    ask(link -> key.swap(link, from, to), then);
  }

  @Override
  public void exchange(MasterValues expected, MasterValues update, Consumer<MasterValues> then) {
    ask(link -> key.exchange(link, expected, update), then);
  }

  @Override
  public void probe(Consumer<MasterValues> then) {
    ask(this::probe, then);
  }

  private MasterValues probe(RespClient link) throws IOException {
    if (System.nanoTime() - writeDue >= 0) {
      key.testWrite(link);
      writeDue = System.nanoTime() + WRITE_NANOS;
    }
    return key.read(link);
  }

  private <T> void ask(MasterServers.Call<T> call, Consumer<T> then) {
    Runnable request =
        () -> servers.callAny(call).ifPresent(answer -> loop.accept(() -> then.accept(answer)));
    if (next.getAndSet(request) == null) {
      thread.execute(() -> next.getAndSet(null).run());
    }
  }

  @Override
  public String key() {
    return key.name();
  }

  @Override
  public Optional<String> failure() {
    return servers.failure();
  }

  /** Pending requests get no answer. */
  @Override
  public void close() {
    thread.execute(servers::close);
    thread.shutdown();
  }
}
