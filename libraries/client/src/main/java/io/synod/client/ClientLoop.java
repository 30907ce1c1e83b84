package io.synod.client;

import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.callbacks.DeferredWakeUp;
import io.synod.callbacks.Watchdog;
import io.synod.security.SafeLog;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The client's only thread: takes the events of callers and of the transport from the queue, passes
 * them to the core, and sleeps until the next event or until the core must be called again.
 */
final class ClientLoop implements Connector {
  private static final SafeLog LOG = SafeLog.of(ClientLoop.class);
  /** The longest time for closing the connection and its threads. */
  private static final long LEAVING_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final EventQueue events = new EventQueue();
  private final DeferredWakeUp wakeUp = new DeferredWakeUp(this::wake);
  private final ClientTransport transport;
  private final Thread thread;
  private volatile boolean asleep;
  private ClientCore core;
  private Groups groups;
  private Runnable last;
  private boolean closing;
  private long closeBy;

  ClientLoop(ClientTransport transport, String name) {
    this.transport = transport;
    this.thread = new Thread(this::run, name);
    this.thread.setDaemon(true);
  }

  /** Starts the thread, which runs {@code last} at its end. */
  void start(ClientCore core, Groups groups, Runnable last) {
    this.core = core;
    this.groups = groups;
    this.last = last;
    thread.start();
  }

  /** Adds an event; false if the client is closed. May be called on any thread. */
  boolean offer(ClientEvent event) {
    if (!events.push(event)) {
      return false;
    }
    if (!wakeUp.isDeferred()) {
      wake();
    }
    return true;
  }

  private void wake() {
    if (asleep && !events.isEmpty()) {
      LockSupport.unpark(thread);
    }
  }

  DeferredWakeUp wakeUp() {
    return wakeUp;
  }

  /**
   * Waits up to {@code nanos} for outstanding commands and reads, then ends the thread. Gives up if
   * a callback blocks the thread.
   */
  void close(long nanos) {
    offer(new ClientEvent() {
      @Override
      void deliver(ClientCore core, long now) {
        if (!closing) {
          closing = true;
          closeBy = now + nanos;
          core.closing();
          groups.closing();
        }
      }
    });
    if (Thread.currentThread() != thread) {
      joinUninterruptibly(nanos + LEAVING_NANOS);
    }
  }

  private void joinUninterruptibly(long nanos) {
    boolean interrupted = false;
    long start = System.nanoTime();
    long left = nanos;
    while (thread.isAlive() && left > 0) {
      try {
        TimeUnit.NANOSECONDS.timedJoin(thread, left);
      } catch (InterruptedException e) {
        interrupted = true;
      }
      left = nanos - (System.nanoTime() - start);
    }
    if (thread.isAlive()) {
      LOG.error("close() gives up: the thread of this client does not end. If the stack trace shows"
          + " a callback of yours: with the executor Runnable::run, callbacks must not block",
          new Watchdog.Stack(thread));
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      core.start(System.nanoTime());
      while (!closing || !isIdle() && closeBy - System.nanoTime() > 0) {
        turn(events.takeAll());
        sleep();
      }
    } finally {
      // Also after a bug: no caller may wait forever.
      core.closing();
      groups.closing();
      deliver(events.close(), System.nanoTime());
      groups.close();
      core.close();
      last.run();
    }
  }

  private boolean isIdle() {
    return core.isIdle() && groups.isIdle();
  }

  private void turn(ClientEvent inputs) {
    long now = System.nanoTime();
    deliver(inputs, now);
    groups.act(now);
    core.endOfTurn(now);
  }

  private void deliver(ClientEvent inputs, long now) {
    ClientEvent event = inputs;
    while (event != null) {
      ClientEvent after = event.next();
      event.next(null);
      event.deliver(core, now);
      event = after;
    }
  }

  private void sleep() {
    if (!events.isEmpty() || closing && isIdle()) {
      return;
    }
    if (Thread.interrupted()) { // by a callback on this thread; it would prevent sleeping
      LOG.debug("a callback has interrupted the thread of this client; this has no effect");
    }
    long now = System.nanoTime();
    long until = groups.nextTime(core.nextTime(now));
    if (closing) {
      until = NanoTime.earlier(until, closeBy);
    }
    asleep = true;
    if (events.isEmpty() && until - now > 0) {
      LockSupport.parkNanos(this, wakeUp.limit(until - now));
    }
    asleep = false;
  }

  @Override
  public void connect(PeerAddress node, long attempt) {
    transport.connect(node, new Listening(attempt)).whenComplete(
        (link, failure) -> {
          boolean taken = offer(
              link == null ? new Lost(attempt, reason(failure)) : new Connected(attempt, link));
          if (!taken && link != null) {
            link.close();
          }
        });
  }

  static String reason(Throwable failure) {
    Throwable cause = failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause() : failure;
    return cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }

  void warn(String line) {
    LOG.warn("[{}] {}", thread.getName(), line);
  }

  /** Passes on the events of one connection, with the number of its attempt. */
  private final class Listening implements ClientTransport.Listener {
    private final long attempt;

    Listening(long attempt) {
      this.attempt = attempt;
    }

    @Override
    public void onMessage(ClientMessage message) {
      onMessages(List.of(message));
    }

    @Override
    public void onMessages(List<ClientMessage> messages) {
      offer(new Heard(attempt, messages));
    }

    @Override
    public void onPart() {
      offer(new ClientEvent() {
        @Override
        void deliver(ClientCore core, long now) {
          core.part(attempt, now);
        }
      });
    }

    @Override
    public void onAlive() {
      offer(new ClientEvent() {
        @Override
        void deliver(ClientCore core, long now) {
          core.alive(attempt, now);
        }
      });
    }

    @Override
    public void onClosed() {
      offer(new Lost(attempt, "the connection was closed"));
    }
  }

  private static final class Heard extends ClientEvent {
    private final long attempt;
    private final List<ClientMessage> messages;

    Heard(long attempt, List<ClientMessage> messages) {
      this.attempt = attempt;
      this.messages = messages;
    }

    @Override
    void deliver(ClientCore core, long now) {
      messages.forEach(message -> core.message(attempt, message, now));
    }
  }

  /** A connection attempt failed, or the connection was lost. */
  private static final class Lost extends ClientEvent {
    private final long attempt;
    private final String reason;

    Lost(long attempt, String reason) {
      this.attempt = attempt;
      this.reason = reason;
    }

    @Override
    void deliver(ClientCore core, long now) {
      core.disconnected(attempt, reason, now);
    }
  }

  private static final class Connected extends ClientEvent {
    private final long attempt;
    private final ClientLink link;

    Connected(long attempt, ClientLink link) {
      this.attempt = attempt;
      this.link = link;
    }

    @Override
    void deliver(ClientCore core, long now) {
      core.connected(attempt, link, now);
    }
  }
}
