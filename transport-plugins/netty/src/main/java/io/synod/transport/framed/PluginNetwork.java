package io.synod.transport.framed;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.TransportKeys;
import io.synod.api.transport.PeerAddress;
import io.synod.security.SafeLog;
import io.synod.transport.framed.FramedTransportPlugin.Acceptor;
import io.synod.transport.framed.FramedTransportPlugin.Endpoint;
import io.synod.transport.framed.FramedTransportPlugin.Port;
import io.synod.transport.netty.EventLoops;
import io.synod.transport.netty.NettySettings;
import io.synod.transport.netty.Network;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** The port and the connections of a {@link FramedTransportPlugin}, for one node or client. */
final class PluginNetwork implements Network {
  private static final SafeLog LOG = SafeLog.of(PluginNetwork.class);
  private static final long IDLE_SECONDS = 10;
  private static final long LEAVING_SECONDS = 5;
  private static final int MAX_CAUSES = 16;

  private final FramedTransportPlugin plugin;
  private final Settings settings;
  private final Consumer<String> warnings;
  private final ExecutorService dialers;
  private final ExecutorService senders;
  private final AtomicReference<Port> port = new AtomicReference<>();

  private record Place(PeerAddress address, Optional<TransportKeys> keys, Settings settings,
      Duration timeout) implements Endpoint {}

  PluginNetwork(
      FramedTransportPlugin plugin, Settings settings, String name, Consumer<String> warnings) {
    this.plugin = plugin;
    this.settings = settings;
    this.warnings = warnings;
    ThreadFactory threads = task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
    this.dialers = Executors.newCachedThreadPool(threads);
    // A connection that arrives after the end must still be closed.
    this.senders = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS,
        new SynchronousQueue<>(), threads, (task, pool) -> threads.newThread(task).start());
  }

  @Override
  public boolean canBePolled() {
    return false;
  }

  @Override
  public int listen(PeerAddress address, Optional<TransportKeys> keys, EventLoops loops,
      Consumer<Channel> accepted) throws IOException {
    port.set(plugin.listen(place(address, keys), new Acceptor() {
      @Override
      public FrameConnection.Receiver accept(FrameConnection connection) {
        FramedChannel channel = new FramedChannel(Optional.empty());
        try {
          channel.attach(connection, keys.isPresent(), senders);
          channel.register(loops.any(), accepted, () -> { });
        } catch (RuntimeException e) {
          refused(e.toString());
        }
        return channel;
      }

      @Override
      public void refused(String reason) {
        warnings.accept(reason);
      }
    }));
    return port.get().number();
  }

  /**
   * A node in the mixed mode listens without the plugin's TLS. So a caller with keys tries both,
   * which is safe because Synod secures each connection that the plugin has not.
   */
  @Override
  public void connect(PeerAddress address, Attempt attempt, Optional<TransportKeys> keys,
      EventLoop loop, Consumer<Channel> handlers, BiConsumer<Channel, Throwable> then) {
    dial(place(address, keys), Optional.empty(), loop, handlers, (channel, first) -> {
      if (first == null || keys.isEmpty() || Network.isRefusal(first)
          || first instanceof UnknownHostException || loop.isShuttingDown()) {
        then.accept(channel, first);
      } else {
        dial(place(address, Optional.empty()), Optional.of(first), loop, handlers,
            (plain, second) -> then.accept(plain, second == null ? null : first));
      }
    });
  }

  private Place place(PeerAddress address, Optional<TransportKeys> keys) {
    return new Place(address, keys, settings, settings.get(NettySettings.CONNECT_TIMEOUT)
        .plus(settings.get(NettySettings.HANDSHAKE_TIMEOUT)));
  }

  private void dial(Place place, Optional<Throwable> earlierFailure, EventLoop loop,
      Consumer<Channel> handlers, BiConsumer<Channel, Throwable> then) {
    CompletableFuture<Void> made = new CompletableFuture<>();
    Future<?> call = dialers.submit(() -> {
      try {
        FramedChannel channel = new FramedChannel(earlierFailure);
        channel.attach(plugin.connect(place, channel), place.keys().isPresent(), senders);
        if (made.complete(null)) {
          channel.register(loop, handlers, () -> then.accept(channel, null));
        } else {
          channel.doClose();
        }
      } catch (IOException e) {
        made.completeExceptionally(telling(e));
      } catch (Throwable e) { // of the plugin's code, and it concerns only this attempt
        made.completeExceptionally(new IOException(e.toString(), e));
      }
    });
    long millis = place.timeout().toMillis();
    Future<?> limit = loop.schedule(() -> {
      if (made.completeExceptionally(new TimeoutException("no answer within " + millis + "ms"))) {
        call.cancel(true);
      }
    }, millis, TimeUnit.MILLISECONDS);
    // A loop that has ended rejects this, and then no caller waits for the result.
    made.whenCompleteAsync((done, failure) -> {
      limit.cancel(false);
      if (failure != null) {
        then.accept(null, failure);
      }
    }, loop);
  }

  /** Libraries wrap the exceptions by which the transport tells failures apart. */
  static Throwable telling(Throwable failure) {
    Throwable found = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES).filter(cause -> cause instanceof ConnectException
            || cause instanceof SSLException || cause instanceof UnknownHostException)
        .findFirst().orElse(failure);
    // Each copy of Netty has such a ConnectException, which says nothing about the other process.
    return found.getClass().getSimpleName().equals("ConnectTimeoutException")
        ? new TimeoutException(found.getMessage()) : found;
  }

  @Override
  public void close() {
    dialers.shutdownNow();
    senders.shutdown();
    boolean interrupted = false;
    try {
      senders.awaitTermination(LEAVING_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    Optional.ofNullable(port.getAndSet(null)).map(Port::closer).ifPresent(PluginNetwork::close);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** A broken connection often fails to close, and nobody can mend that. */
  static void close(AutoCloseable ofPlugin) {
    try {
      ofPlugin.close();
    } catch (IOException e) {
      LOG.debug("a transport has failed to close a connection or port", e);
    } catch (Exception e) {
      LOG.warn("a transport has failed to close a connection or port", e);
    }
  }
}
