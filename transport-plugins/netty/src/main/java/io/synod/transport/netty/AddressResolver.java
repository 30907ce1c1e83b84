package io.synod.transport.netty;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.synod.api.transport.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Resolves host names again for each connection attempt, on a separate thread: the JDK blocks
 * during a look-up, and a name server that does not answer must not delay the sockets of other
 * peers. The thread exists only while there are names to resolve.
 */
final class AddressResolver implements AutoCloseable {
  private static final int IDLE_SECONDS = 10;

  private final ThreadPoolExecutor executor;
  private final Names names;

  /** The name service; blocks. */
  interface Names {
    InetAddress[] addressesOf(String host) throws UnknownHostException;
  }

  AddressResolver(String threadName) {
    this(threadName, InetAddress::getAllByName);
  }

  AddressResolver(String threadName, Names names) {
    this.names = names;
    executor = new ThreadPoolExecutor(
        1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
        task -> thread(task, threadName));
    executor.allowCoreThreadTimeOut(true);
  }

  private static Thread thread(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Calls back on {@code loop} with the address or the failure. If a name has several addresses,
   * successive attempts get them in turn.
   */
  void resolve(
      PeerAddress address, int attempt, EventExecutor loop,
      BiConsumer<InetSocketAddress, Throwable> then) {
    if (NetUtil.createByteArrayFromIpAddressString(address.host()) != null) {
      InetSocketAddress literal = new InetSocketAddress(address.host(), address.port());
      loop.execute(() -> then.accept(literal, null));
      return;
    }
    try {
      executor.execute(() -> lookUp(address, attempt, loop, then));
    } catch (RejectedExecutionException e) {
      loop.execute(() -> then.accept(null, e));
    }
  }

  private void lookUp(
      PeerAddress address, int attempt, EventExecutor loop,
      BiConsumer<InetSocketAddress, Throwable> then) {
    InetSocketAddress found = null;
    Throwable failure = null;
    try {
      InetAddress[] all = names.addressesOf(address.host());
      found = new InetSocketAddress(all[Math.floorMod(attempt, all.length)], address.port());
    } catch (UnknownHostException e) {
      failure = e;
    }
    InetSocketAddress result = found;
    Throwable cause = failure;
    try {
      loop.execute(() -> then.accept(result, cause));
    } catch (RejectedExecutionException e) {
      // The transport was closed during the look-up, so no caller waits for the result any more.
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
