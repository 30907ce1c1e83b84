package io.synod.reconfig.change;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.message.ReconfigMessage.ChangeSignal;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.message.ReconfigMessage.Signal;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.TimerKind;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Handles requests for changes at the leader: runs each change once, even if the request is
 * repeated, and reports the outcome. A change is proposed only while a quorum answers, and after
 * the node that received the request has said that it is still wanted. Loop thread only.
 */
@SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
public final class ReconfigurationServer {
  private static final int MAX_REMEMBERED = 64;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final TotalOrderBroadcast broadcast;
  private final ReconfigurationCoordinator reconfiguration;
  private final Function<Configuration, Optional<String>> objection;
  private final Formats formats;
  private final Supplier<List<ReconfigurationClient.Elsewhere>> announced;
  private final Map<Key, RemoteRequest> served = new LinkedHashMap<>();

  private record Key(NodeId requester, long number) {}

  /**
   * Serves nothing before the first request.
   *
   * @param objection says why no request may lead to a configuration
   * @param announced the changes that other nodes have announced in their notices
   */
  public ReconfigurationServer(NodeContext context, ConfigurationSource configurations,
      TotalOrderBroadcast broadcast, ReconfigurationCoordinator reconfiguration,
      Function<Configuration, Optional<String>> objection, Formats formats,
      Supplier<List<ReconfigurationClient.Elsewhere>> announced) {
    this.formats = formats;
    this.announced = announced;
    this.objection = objection;
    this.context = context;
    this.configurations = configurations;
    this.broadcast = broadcast;
    this.reconfiguration = reconfiguration;
  }

  /** A node sends a request because this node leads, or led earlier. */
  public void onRequest(NodeId from, RequestReconfiguration ask) {
    // This node may lead, or be free for the change, when such a request is repeated.
    served.values().removeIf(RemoteRequest::isLeftToNextLeader);
    Key key = new Key(from, ask.number());
    RemoteRequest request = served.get(key);
    if (request == null) {
      request = new RemoteRequest(context, configurations, broadcast, reconfiguration, from,
          ask.number());
      remember(key, request);
      begin(from, ask, request);
    } else {
      request.repeated();
    }
    if (!request.isDone()) {
      request.tellProgress(reconfiguration.doing().orElse(""));
    }
  }

  private void begin(NodeId from, RequestReconfiguration ask, RemoteRequest request) {
    boolean isNew = broadcast.leading() && ask.expected().equals(configurations.current());
    Optional<String> refusal = Optional.empty();
    if (isNew && !formats.peerReads(from, Feature.EXACT_CHANGES)) {
      Optional<String> command = announced.get().stream()
          .filter(other -> other.asked().equals(from) && other.change().number() == ask.number())
          .map(other -> other.change().what()).findFirst();
      if (command.isEmpty()) {
        request.postponed("waiting for " + from + " to say what it has been asked");
        return;
      }
      refusal = EarlierRequests
          .unnamed(command.get(), configurations.configuration(ask.expected()), ask.wanted())
          .map(what -> from + " has computed the change from an older era, so it would also alter "
              + what + ". Nothing was changed; ask " + context.self());
    }
    refusal.or(() -> objection.apply(ask.wanted()).filter(why -> isNew)).ifPresentOrElse(
        why -> request.done(new ChangeOutcome.Refused(why)),
        () -> reconfiguration.change(ask.expected(), ask.wanted(), request));
  }

  /** For a plan: asks a quorum as a request does, and passes the refusal that this would get. */
  public void confirm(Consumer<Optional<String>> then) {
    Queue<Consumer<Optional<String>>> once = new ArrayDeque<>(List.of(then));
    Consumer<Boolean> end = isConfirmed -> Optional.ofNullable(once.poll()).ifPresent(it ->
        it.accept(isConfirmed ? Optional.empty() : Optional.of(RemoteRequest.noQuorum(context))));
    long limit = runningNanos() + RemoteRequest.patience(configurations.activeConfiguration());
    whenRunFor(limit, once::isEmpty, () -> end.accept(false));
    broadcast.readIndex(index -> end.accept(index >= 0));
  }

  /** A pause of this node does not count, because answers may wait unhandled after it. */
  private void whenRunFor(long nanos, BooleanSupplier isAnswered, Runnable task) {
    if (runningNanos() >= nanos) {
      task.run();
    } else if (!isAnswered.getAsBoolean()) {
      TimerKind.DEADLINE.after(context.timers(), FailureDetector.ROLL_CALL_NANOS,
          () -> whenRunFor(nanos, isAnswered, task));
    }
  }

  private long runningNanos() {
    return FailureDetector.of(context, broadcast).records().runningNanos();
  }

  private void remember(Key key, RemoteRequest request) {
    served.put(key, request);
    if (served.size() > MAX_REMEMBERED) {
      served.values().stream().filter(RemoteRequest::isDone).findFirst()
          .ifPresent(served.values()::remove);
    }
  }

  /** The node that received the request says whether the change is still wanted. */
  public void onSignal(NodeId from, ChangeSignal message) {
    RemoteRequest request = served.get(new Key(from, message.number()));
    if (request == null || request.isDone()) {
      return;
    }
    if (message.signal() == Signal.PROPOSE) {
      request.stillWanted();
    } else if (message.signal() == Signal.CANCELLED) {
      reconfiguration.cancel(request);
    }
  }
}
