package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.ChannelState;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.PeerAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The groups of a client, at hosts a:1, b:1 and c:1. The test controls time and the answers. */
final class ScriptedHosts implements ClientTransport {
  static final List<String> ALL = List.of("a:1", "b:1", "c:1");

  /** What a host says of a group; {@code generation} 0 if there is none. */
  record View(long generation, List<String> hosts) {}

  record Received(String host, ClientMessage message) {}

  record Applied(String host, long generation, long session) {}

  final List<Received> received = new ArrayList<>();
  final List<Applied> applied = new ArrayList<>();
  final List<Link> links = new ArrayList<>();
  final List<String> log = new ArrayList<>();
  final Set<String> down = new HashSet<>();
  final Set<String> nodes = new HashSet<>();
  /** By host and group. */
  BiFunction<String, String, View> views = (host, group) -> new View(1, ALL);
  Predicate<ClientMessage> ignored = message -> false;
  Runnable afterOpen = () -> {};
  private final Queue<ClientEvent> events = new ArrayDeque<>();
  private final InFlightLimit limit = new InFlightLimit(10_000, 1 << 20);
  private final Completions completions = new Completions(ClientHarness.AT_ONCE::run, limit);
  private final Groups groups;
  private long now = 1_000;
  private long sessions;

  ScriptedHosts(Settings settings, String... given) {
    ClientLimits limits = ClientLimits.of(settings);
    Random random = new Random(1);
    groups = new Groups(new HostPool(Stream.of(given).map(PeerAddress::parse).toList(), this,
        events::add, limits, random), limits, random, completions, log::add);
  }

  CompletableFuture<Outcome> submit(String group) {
    PendingCommand command = new PendingCommand(new byte[1], ++now + 10_000_000_000L);
    limit.tryReserve(1);
    events.add(groups.addressed(group, command));
    return command.stage().toCompletableFuture();
  }

  /** The outcome after a time that is too short for any time-out; null if there is none. */
  Outcome soon(String group) {
    CompletableFuture<Outcome> outcome = submit(group);
    pass(Duration.ofMillis(200));
    return outcome.getNow(null);
  }

  void pass(Duration time) {
    long until = now + time.toNanos();
    while (now < until) {
      while (!events.isEmpty()) {
        events.remove().deliver(null, now);
      }
      groups.act(now);
      completions.flush();
      now = Math.max(now + 1, events.isEmpty() ? groups.nextTime(until) : now);
    }
  }

  void kill(String host) {
    down.add(host);
    List.copyOf(links).stream().filter(link -> link.host.equals(host)).forEach(Link::close);
  }

  @Override
  public CompletionStage<ClientLink> connect(PeerAddress host, Listener listener) {
    if (down.contains(host.toString())) {
      return CompletableFuture.failedStage(new IOException("refused"));
    }
    links.add(new Link(host.toString(), listener));
    return CompletableFuture.completedStage(links.get(links.size() - 1));
  }

  @Override
  public void close() {}

  final class Link implements ClientLink {
    final String host;
    private final Listener listener;
    private final Map<Long, Long> generations = new HashMap<>();

    Link(String host, Listener listener) {
      this.host = host;
      this.listener = listener;
    }

    @Override
    public void send(ClientMessage message) {
      received.add(new Received(host, message));
      if (ignored.test(message.content())) {
        return;
      }
      if (message instanceof ClientMessage.OpenChannel open) {
        View view = views.apply(host, open.group());
        generations.put(open.channel(), view.generation());
        listener.onMessage(new ChannelState(open.channel(), view.generation() == 0
            ? ChannelState.Kind.NO_GROUP : view.hosts().contains(host) ? ChannelState.Kind.OPEN
            : ChannelState.Kind.NOT_HERE, view.generation(), view.hosts(), "it is not at " + host));
        afterOpen.run();
      } else if (message instanceof ClientMessage.InChannel in) {
        answer(in).map(in::withContent).forEach(listener::onMessage);
      } else if (message instanceof ClientMessage.Ping ping) {
        listener.onMessage(ping.session() < 0 && !nodes.contains(host)
            ? new ClientMessage.Hosts(host, ALL) : new ClientMessage.Pong());
      }
    }

    private Stream<ClientMessage> answer(ClientMessage.InChannel in) {
      if (in.content() instanceof ClientMessage.OpenSession open) {
        return Stream.of(new ClientMessage.SessionOpened(open.nonce(), ++sessions));
      } else if (in.content() instanceof ClientMessage.Submit submit) {
        applied.add(new Applied(host, generations.get(in.channel()), submit.session()));
        return Stream.of(
            new ClientMessage.Results(submit.session(), submit.sequence(), InstanceId.FIRST,
                submit.commands()));
      }
      return Stream.of(new ClientMessage.Working(false));
    }

    @Override
    public long waiting() {
      return 0;
    }

    @Override
    public void close() {
      if (links.remove(this)) {
        listener.onClosed();
      }
    }
  }
}
