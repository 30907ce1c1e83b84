package io.synod.transport.netty;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.synod.api.transport.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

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
    List<InetSocketAddress> addressesOf(PeerAddress address) throws UnknownHostException;
  }

  AddressResolver(String threadName) {
    this(threadName, address -> Stream.of(InetAddress.getAllByName(address.host()))
        .map(each -> new InetSocketAddress(each, address.port())).toList());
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
   * Calls back on {@code loop} with the addresses or the failure. Successive attempts begin with
   * different ones, because an address may be silent or lead to another program.
   */
  void resolve(
      PeerAddress address, int attempt, EventExecutor loop,
      BiConsumer<List<InetSocketAddress>, Throwable> then) {
    if (NetUtil.createByteArrayFromIpAddressString(address.host()) != null) {
      InetSocketAddress literal = new InetSocketAddress(address.host(), address.port());
      loop.execute(() -> then.accept(List.of(literal), null));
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
      BiConsumer<List<InetSocketAddress>, Throwable> then) {
    List<InetSocketAddress> found = new ArrayList<>();
    Throwable failure = null;
    try {
      found.addAll(names.addressesOf(address));
      Collections.rotate(found, -Math.floorMod(attempt, found.size()));
    } catch (UnknownHostException e) {
      failure = e;
    }
    Throwable cause = failure;
    try {
      loop.execute(() -> then.accept(found, cause));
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
