package io.synod.serving.gateway;

import io.synod.api.effect.EventLog;
import io.synod.api.message.CallerTime;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Refusal.Kind;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Traffic;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.transport.ClientReceiver;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.session.TimedCaller;
import io.synod.serving.LoopQueue;
import io.synod.serving.LoopTask;
import io.synod.serving.MessageSizes;
import io.synod.serving.space.Capacity;
import io.synod.serving.space.CommandCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Handles the requests of clients on the loop. Replies are sent at the end of a turn, and only if
 * the turn succeeded. Replies for a disconnected client are dropped.
 *
 * <p>The bytes of requests and answers are limited, for each connection and for all together, so
 * that clients cannot fill the heap. Requests beyond the limit are refused as overload, and reads
 * wait until their client has received earlier answers. If many answers wait, clients that do not
 * read are disconnected. The result of a command cannot wait, but its session keeps it: a client
 * that was disconnected asks for it again.
 */
public final class ClientGateway implements ClientReceiver {
  /**
   * Limits for the requests of clients.
   *
   * @param bytes limit of waiting requests, and the same limit again for waiting answers
   * @param requestBytes the largest command or query
   * @param waiting most reads and new sessions that wait for an answer
   * @param isMember whether a node is a member, on any thread
   */
  public record Limits(long bytes, long requestBytes, int waiting, Capacity capacity,
      CommandCheck check, Predicate<String> isMember) {
    long requestsOfOne() {
      return bytes / 2;
    }

    long answersOfOne() {
      return bytes / 4;
    }
  }

  /** Where the gateway says what happens. */
  public record Reports(EventLog log, Traffic traffic, CommandSampler sampler) {}

  private static final long COUNT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  /** A request of any size may wait alone, and so behind the two pings that announce it. */
  private static final long NOTES_WEIGHT = 2L * MessageSizes.of(new ClientMessage.Ping(0));

  private final NodeId self;
  private final String cluster;
  private final LoopQueue loop;
  private final ReplicatedStateMachine machine;
  private final Limits limits;
  private final ClientGuide guide;
  private final LongSupplier nanos;
  private final EventLog log;
  private final Traffic traffic;
  private final CommandSampler sampler;
  private final SampledCommand sampled;
  private final Map<ClientLink, ConnectedClient> clients = new ConcurrentHashMap<>();
  private final List<ConnectedClient> receivers = new ArrayList<>();
  /** The number of reads and new sessions that wait for an answer. */
  private int waiting;
  /**
   * An upper bound of the bytes of answers that wait for all clients; corrected from time to time.
   */
  private long unsent;
  private long countedNanos;
  private Optional<ClientMessage.Members> toldMembers = Optional.empty();

  public ClientGateway(
      NodeId self, String cluster, LoopQueue loop, ReplicatedStateMachine machine, Limits limits,
      ClientGuide guide, LongSupplier nanos, Reports reports) {
    this.nanos = nanos;
    this.log = reports.log();
    this.traffic = reports.traffic();
    this.sampler = reports.sampler();
    this.sampled = new SampledCommand(sampler);
    this.countedNanos = nanos.getAsLong() - COUNT_NANOS;
    this.self = self;
    this.cluster = cluster;
    this.loop = loop;
    this.machine = machine;
    this.limits = limits;
    this.guide = guide;
  }

  @Override
  public void onClientMessage(ClientLink client, ClientMessage message) {
    ConnectedClient from = clients.computeIfAbsent(client, ConnectedClient::new);
    if (message instanceof ClientMessage.Ping ping
        && ping.session() == ClientMessage.Ping.GREETING) {
      from.greeted();
    } else if (message instanceof ClientMessage.Ping ping) {
      CallerTime.of(ping).ifPresent(time -> from.told(time, nanos.getAsLong()));
    } else if (message instanceof ClientMessage.Submit submit && !submit.commands().isEmpty()) {
      sampler.submitted(message);
    }
    int weight = MessageSizes.of(message);
    long before = from.addRequested(weight);
    boolean fits = before <= NOTES_WEIGHT || before + weight <= limits.requestsOfOne();
    Arrived arrived = new Arrived(this, from, message, from.limit(), weight);
    if (!fits || !loop.offer(arrived, limits.bytes)) {
      from.addRequested(-weight);
      sampler.dropped(message);
      count(message, Traffic.Answer.OVERLOADED);
      client.send(refusal(message, Kind.OVERLOADED, fits ? "too many bytes of requests wait at "
          + self
          : "this client has sent more than " + limits.requestsOfOne() + " bytes that wait at "
              + self));
    }
  }

  private void count(ClientMessage request, Traffic.Answer answer) {
    if (CountedReplies.isCounted(request)) {
      traffic.count(answer);
    }
  }

  /** The number of connected clients. May be called on any thread. */
  public int connections() {
    return clients.size();
  }

  @Override
  public boolean isMember(String node) {
    return limits.isMember().test(node);
  }

  @Override
  public void onClientClosed(ClientLink link) {
    Optional.ofNullable(clients.get(link)).ifPresent(ConnectedClient::disconnected);
    loop.post(() -> {
      ConnectedClient gone = clients.remove(link);
      if (gone != null) {
        forget(gone);
      }
    });
  }

  private void cut(ConnectedClient client) {
    clients.remove(client.link());
    forget(client);
    client.link().close();
  }

  /** Sends nothing more to this client. Its sessions continue at another node, or expire. */
  private void forget(ConnectedClient gone) {
    gone.close();
    // A client that gets no answer turns to another node, and is never sent an error.
    gone.sessions().values().stream().filter(SessionReplies::isUnanswered)
        .forEach(left -> traffic.count(Traffic.Answer.UNKNOWN));
    gone.sessions().forEach(this::detach);
    gone.sessions().clear();
  }

  private void detach(long session, SessionReplies replies) {
    sampled.end(session);
    machine.detach(session, replies);
  }

  /** Sends the replies of a turn. Called on the loop at the end of the turn. */
  public void sendReplies() {
    if (!guide.members().equals(toldMembers)) {
      toldMembers = guide.members();
      clients.values().forEach(this::tellMembers);
    }
    for (int i = 0; i < receivers.size(); i++) {
      receivers.get(i).sendReplies();
    }
    receivers.clear();
  }

  private void tellMembers(ConnectedClient client) {
    guide.members().filter(client::learns).ifPresent(members -> reply(client, members));
  }

  private record Arrived(ClientGateway gateway, ConnectedClient client, ClientMessage message,
      Optional<CallerTime.Limit> limit, int weight) implements LoopTask {
    @Override
    public void run() {
      client.addRequested(-weight);
      if (client.isOpen()) {
        gateway.handle(client, message, limit);
      } else {
        gateway.sampler.dropped(message);
      }
    }

    @Override
    public void abandoned() {
      client.link().close();
    }
  }

  private void handle(
      ConnectedClient client, ClientMessage message, Optional<CallerTime.Limit> limit) {
    sampled.onRequest(message);
    if (message instanceof ClientMessage.Ping) {
      tellMembers(client); // at each ping, because an overloaded node refuses the greeting, too
    }
    Optional<String> outside = guide.refusal();
    if (outside.isPresent()) {
      count(message, Traffic.Answer.REDIRECTED);
      send(client, refusal(message, Kind.UNAVAILABLE, outside.get()));
    } else if (message instanceof ClientMessage.Submit submit) {
      submit(client, submit, limit);
    } else if (message instanceof ClientMessage.Query query) {
      read(client, query, limit);
    } else if (message instanceof ClientMessage.ReadLog read) {
      machine.readLog(cluster, read.after(), read.maxBytes(), new LogReading(
          read.request(), guide, () -> hasRoomFor(client), answer -> send(client, answer)));
    } else if (message instanceof ClientMessage.OpenSession open) {
      openSession(client, open);
    } else if (message instanceof ClientMessage.Ping ping) {
      if (CallerTime.of(ping).isEmpty()) {
        keepOnly(client, ping.session());
      }
      reply(client, guide.answerTo(client));
    } else {
      log.warn("a client sent a " + message.getClass().getSimpleName() + ", which only nodes send;"
          + " the node closes its connection");
      cut(client);
    }
  }

  /** Keeps the client's session open, and lets those expire that it has left. */
  private void keepOnly(ConnectedClient client, long session) {
    client.sessions().entrySet().removeIf(each -> {
      boolean left = each.getKey() != session && each.getValue().isComplete();
      if (left) {
        detach(each.getKey(), each.getValue());
      }
      return left;
    });
    if (session > 0) {
      machine.keepAlive(session);
    }
  }

  private void openSession(ConnectedClient client, ClientMessage.OpenSession open) {
    if (waiting >= limits.waiting()) {
      reply(client, refusal(open, Kind.OVERLOADED, "too many requests wait at " + self));
      return;
    }
    keepOnly(client, 0); // the client of a group pings only while it waits
    waiting++;
    client.addOwed(1);
    machine.openSession(open.nonce(), session -> {
      waiting--;
      client.addOwed(-1);
      reply(client, session < 0
          ? refusal(open, Kind.UNAVAILABLE, "no session can be opened now")
          : new ClientMessage.SessionOpened(open.nonce(), session));
    });
  }

  /**
   * If a command is refused, all commands after it are refused too, because a session has no gaps.
   */
  private void submit(
      ConnectedClient client, ClientMessage.Submit submit, Optional<CallerTime.Limit> limit) {
    if (submit.session() < 1 || submit.sequence() < 1) {
      reply(client, refusal(submit, Kind.INVALID, "sessions and commands are numbered from 1"));
      return;
    }
    Optional<String> memory = limits.capacity.refusalByMemory(submit.size());
    if (memory.isPresent()) {
      reply(client, refusal(submit, Kind.OVERLOADED, memory.get()));
      return;
    }
    Optional<String> full = limits.capacity.fullSpace(submit.size());
    List<byte[]> fitting = fitting(submit.commands());
    if (!limits.check.isNeeded(true, full.isPresent())) {
      take(client, submit, limit, full,
          new CommandCheck.Verdict(fitting.size(), Optional.empty(), false));
      return;
    }
    client.addRequested(submit.size());
    client.addOwed(1);
    long asked = nanos.getAsLong();
    limits.check.ask(fitting, true, full.isPresent(), verdict -> {
      client.addRequested(-submit.size());
      client.addOwed(-1);
      if (client.isOpen()) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - asked);
        take(client, submit, limit.map(told -> told.after(millis)), full, verdict);
      }
    }, late -> {
      client.addRequested(-submit.size());
      client.addOwed(-1);
      reply(client, refusal(submit, Kind.OVERLOADED, late));
    });
  }

  /** The commands before the first one that is too large. */
  private List<byte[]> fitting(List<byte[]> commands) {
    int fit = 0;
    while (fit < commands.size() && commands.get(fit).length <= limits.requestBytes) {
      fit++;
    }
    return fit == commands.size() ? commands : commands.subList(0, fit);
  }

  private void take(ConnectedClient client, ClientMessage.Submit submit,
      Optional<CallerTime.Limit> limit, Optional<String> full, CommandCheck.Verdict verdict) {
    List<byte[]> commands = submit.commands();
    int fit = verdict.allowed();
    if (limits.capacity.refusalBySpace(submit.size(), full, verdict.freeSpace()).isPresent()) {
      reply(client, ClientMessage.Refusal.forFullDisk(submit, full.orElseThrow()));
      return;
    } else if (commands.isEmpty()) {
      machine.withdraw(submit.session(), submit.sequence(), submit.answered(),
          replies(client, submit, 1, Optional.empty()));
    } else if (fit > 0) {
      machine.submit(submit.session(), submit.sequence(), submit.answered(),
          fit == commands.size() ? commands : commands.subList(0, fit),
          replies(client, submit, fit, limit));
    }
    if (fit < commands.size()) {
      reply(client, new ClientMessage.Refusal(Kind.INVALID, submit.session(),
          submit.sequence() + fit,
          verdict.refusal().orElseGet(() -> tooLarge(commands.get(fit).length))));
    }
  }

  private SessionReplies replies(ConnectedClient client, ClientMessage.Submit submit, int count,
      Optional<CallerTime.Limit> limit) {
    SessionReplies replies = new SessionReplies(self, submit, count,
        message -> reply(client, message), limit, () -> client.closesAt().isEmpty()
            ? Long.MAX_VALUE : client.closesAt().getAsLong() - nanos.getAsLong());
    client.sessions().put(submit.session(), replies);
    return replies;
  }

  private void read(
      ConnectedClient client, ClientMessage.Query query, Optional<CallerTime.Limit> limit) {
    if (query.query().length > limits.requestBytes) {
      reply(client, refusal(query, Kind.INVALID, tooLarge(query.query().length)));
    } else if (waiting >= limits.waiting()) {
      reply(client, refusal(query, Kind.OVERLOADED, "too many requests wait at " + self));
    } else {
      waiting++;
      client.addRequested(query.size());
      client.addOwed(isWatch(query) ? 0 : 1);
      machine.read(query.mode(), query.minIndex(), query.query(),
          new Reading(client, query, isWatch(query) ? Optional.empty() : limit));
    }
  }

  /** A watch waits for an entry that may never come, so the node's own time-out ends it. */
  private static boolean isWatch(ClientMessage.Query query) {
    return query.mode() == ReadMode.STALE && !query.minIndex().equals(InstanceId.NONE);
  }

  /**
   * A read of a client, which is answered after the client has received enough of the earlier
   * answers.
   */
  private final class Reading implements ReplicatedStateMachine.Reader, TimedCaller {
    private final ConnectedClient client;
    private final ClientMessage.Query query;
    private final Optional<CallerTime.Limit> limit;

    Reading(ConnectedClient client, ClientMessage.Query query, Optional<CallerTime.Limit> limit) {
      this.client = client;
      this.query = query;
      this.limit = limit;
    }

    @Override
    public Optional<CallerTime.Limit> limit() {
      return limit;
    }

    @Override
    public boolean hasRoom() {
      return hasRoomFor(client);
    }

    @Override
    public void starts() {
      client.queries().add(this);
    }

    @Override
    public void accept(ReadOutcome outcome) {
      waiting--;
      client.addOwed(isWatch(query) ? 0 : -1);
      client.queries().remove(this);
      client.addRequested(-query.size());
      if (!Traffic.isEndOfWait(query.mode(), query.minIndex(), outcome)) {
        traffic.count(Traffic.Answer.of(outcome));
      }
      send(client, answer(query, outcome));
    }
  }

  private boolean hasRoomFor(ConnectedClient client) {
    return client.isOpen() && !client.isDisconnected()
        && client.unsent() < limits.answersOfOne() && isBelow(limits.bytes)
        && client.othersLeaveRoom();
  }

  /**
   * Whether at most {@code bytes} of answers wait for all clients; if not, counts again and
   * disconnects clients that do not read.
   */
  private boolean isBelow(long bytes) {
    long now = nanos.getAsLong();
    if (unsent > bytes && now - countedNanos > COUNT_NANOS) {
      countedNanos = now;
      unsent = 0;
      for (ConnectedClient client : clients.values()) {
        unsent += client.unsent();
      }
      if (unsent > bytes) {
        cutSilentOnes(now);
      }
    }
    return unsent <= bytes;
  }

  private void cutSilentOnes(long now) {
    for (ConnectedClient client : clients.values()) {
      long held = client.unsent();
      if (client.doesNotRead(now)) {
        log.warn(ReaderWatch.warning(held, unsent));
        cut(client);
      }
    }
  }

  private static ClientMessage answer(ClientMessage.Query query, ReadOutcome outcome) {
    if (outcome instanceof ReadOutcome.Answer answer) {
      return new ClientMessage.QueryResult(query.request(), answer.index(), answer.result());
    } else if (outcome instanceof ReadOutcome.Failed failed) {
      return refusal(query, Kind.INVALID, failed.detail());
    }
    return refusal(
        query, Kind.UNAVAILABLE, ((ReadOutcome.Unavailable) outcome).detail());
  }

  private String tooLarge(int bytes) {
    return bytes + " bytes are more than " + ReplicationSettings.MAX_COMMAND.key() + " = "
        + limits.requestBytes;
  }

  private void reply(ConnectedClient client, ClientMessage message) {
    CountedReplies.count(message, traffic);
    send(client, message);
  }

  private void send(ConnectedClient client, ClientMessage message) {
    sampled.onReply(message);
    if (client.isOpen()) {
      if (client.reply(message)) {
        receivers.add(client);
      }
      unsent += message.size();
    }
  }

  /** A refusal with the numbers of that request. */
  public static ClientMessage.Refusal refusal(
      ClientMessage request, Kind kind, String reason) {
    long session = 0;
    long about = 0;
    if (request instanceof ClientMessage.Submit submit) {
      session = submit.session();
      about = submit.sequence();
    } else if (request instanceof ClientMessage.OpenSession open) {
      about = open.nonce();
    } else if (request instanceof ClientMessage.Query query) {
      about = query.request();
    } else if (request instanceof ClientMessage.ReadLog read) {
      about = read.request();
    }
    return new ClientMessage.Refusal(kind, session, about, reason);
  }
}
