package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import io.synod.callbacks.CallbackExecutor;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** A client without its thread, which calls all methods except where they say otherwise. */
public final class ClientEngine {
  /**
   * What the engine gets from the process around it.
   *
   * @param wake is called on any thread when an event waits for the next turn
   * @param callbacks completes the stages of callers
   */
  public record Driver(LongSupplier nanos, RandomGenerator random, Runnable wake,
      Consumer<CallbackExecutor.Batch> callbacks, Consumer<String> log) {}

  private final EventQueue events = new EventQueue();
  private final ClientTransport transport;
  private final Driver driver;
  private final Settings settings;
  private final InFlightLimit limit;
  private final ClientCore core;
  private final Groups groups;
  private OptionalLong closeBy = OptionalLong.empty();

  public ClientEngine(
      List<PeerAddress> nodes, Settings settings, ClientTransport transport, Driver driver) {
    this.transport = transport;
    this.driver = driver;
    this.settings = settings;
    this.limit = new InFlightLimit(
        settings.get(CoreSettings.OUTSTANDING), settings.get(CoreSettings.OUTSTANDING_BYTES));
    ClientLimits limits = ClientLimits.of(settings);
    Completions completions = new Completions(driver.callbacks, limit);
    core = new ClientCore(nodes, this::connect, limits, driver.random, completions, driver.log);
    groups = new Groups(new HostPool(nodes, transport, this::offer, limits, driver.random),
        limits, driver.random, completions, driver.log);
  }

  /** For that group of hosts, or else for single nodes. Any thread. */
  public ClientRequests requests(Optional<String> group) {
    return new ClientRequests(settings, limit, driver.nanos,
        request -> offer(group.isEmpty() ? request : groups.addressed(group.get(), request)));
  }

  /** False if the client has ended. */
  private boolean offer(ClientEvent event) {
    boolean taken = events.push(event);
    if (taken) {
      driver.wake.run();
    }
    return taken;
  }

  /** Any thread. */
  public boolean hasEvents() {
    return !events.isEmpty();
  }

  /** Starts to connect. */
  public void start() {
    core.start(driver.nanos.getAsLong());
  }

  /** Handles the events that wait and the time-outs, sends, and completes stages. */
  public void turn() {
    ClientEvent inputs = events.takeAll();
    long now = driver.nanos.getAsLong();
    deliver(inputs, now);
    groups.act(now);
    core.endOfTurn(now);
  }

  /** The time of the next turn, unless an event comes before. */
  public long nextTime(long now) {
    long next = groups.nextTime(core.nextTime(now));
    return NanoTime.earlier(next, closeBy.orElse(next));
  }

  /** Accepts nothing new, and gives outstanding requests that much time. Any thread. */
  public void closeWithin(long nanos) {
    offer(new ClientEvent() {
      @Override
      void deliver(ClientCore plain, long now) {
        if (closeBy.isEmpty()) {
          closeBy = OptionalLong.of(now + nanos);
          plain.closing(now + nanos);
          groups.closing(now + nanos);
        }
      }
    });
  }

  /** Whether it closes, and waits for nothing more. */
  public boolean isDone() {
    return closeBy.isPresent() && (core.isIdle() && groups.isIdle()
        || closeBy.getAsLong() - driver.nanos.getAsLong() <= 0);
  }

  /** Ends everything that is outstanding. The last call. */
  public void end() {
    long now = driver.nanos.getAsLong();
    core.closing(now);
    groups.closing(now);
    deliver(events.close(), now);
    groups.close();
    core.close();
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

  private void connect(PeerAddress node, long attempt) {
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
