package io.synod.transport.netty;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.synod.api.transport.PeerAddress;
import io.synod.security.RecentAddresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Resolves host names again for each connection attempt. The JDK blocks during a look-up, so each
 * name has a thread of its own meanwhile: one that gets no answer delays no other.
 */
final class AddressResolver implements AutoCloseable {
  private final ExecutorService executor;
  private final Names names;
  private final Map<PeerAddress, CompletableFuture<List<InetSocketAddress>>> running =
      new ConcurrentHashMap<>();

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
    this.executor = Executors.newCachedThreadPool(task -> {
      Thread thread = new Thread(task, threadName);
      thread.setDaemon(true);
      return thread;
    });
  }

  /**
   * Calls back on {@code loop} with the addresses or the failure. Successive attempts begin with
   * different ones, because an address may be silent or lead to another program.
   */
  void resolve(
      PeerAddress address, Network.Attempt attempt, EventExecutor loop,
      BiConsumer<List<InetSocketAddress>, Throwable> then) {
    if (NetUtil.createByteArrayFromIpAddressString(address.host()) != null) {
      InetSocketAddress literal = new InetSocketAddress(address.host(), address.port());
      loop.execute(() -> then.accept(List.of(literal), null));
      return;
    }
    // A loop that has ended rejects this, and then no caller waits for the result.
    lookUp(address, attempt.number() > 0).whenCompleteAsync((named, failure) -> {
      List<InetSocketAddress> found = new ArrayList<>(failure == null ? named : List.of());
      attempt.caller().map(caller -> new InetSocketAddress(caller, address.port()))
          .filter(caller -> !found.contains(caller)).ifPresent(found::add);
      Collections.rotate(found, -attempt.number());
      then.accept(found, found.isEmpty() ? failure : null);
    }, loop);
  }

  private CompletableFuture<List<InetSocketAddress>> lookUp(PeerAddress address, boolean again) {
    CompletableFuture<List<InetSocketAddress>> own = new CompletableFuture<>();
    CompletableFuture<List<InetSocketAddress>> earlier = running.putIfAbsent(address, own);
    if (earlier != null) {
      return earlier;
    }
    try {
      executor.execute(() -> {
        try {
          List<InetSocketAddress> found = again ? current(address) : names.addressesOf(address);
          running.remove(address);
          own.complete(found);
        } catch (UnknownHostException | RuntimeException e) {
          running.remove(address);
          own.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException closed) {
      own.completeExceptionally(closed);
    }
    return own;
  }

  private List<InetSocketAddress> current(PeerAddress address) throws UnknownHostException {
    return RecentAddresses.of(
        address.host(), host -> names.addressesOf(new PeerAddress(host, address.port())));
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
