package io.synod.reconfig.change;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.Cancellation;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ChangeSignal;
import io.synod.api.message.ReconfigMessage.PendingChange;
import io.synod.api.message.ReconfigMessage.ReconfigurationProgress;
import io.synod.api.message.ReconfigMessage.RequestReconfiguration;
import io.synod.api.message.ReconfigMessage.Signal;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.PeriodicTask;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import io.synod.reconfig.ChangeSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Accepts changes of configuration at any node, and sends them to the leader repeatedly until the
 * outcome is known. The leader proposes a change only after this node has said that it is still
 * wanted, so a change that was refused or cancelled here is never made later. A change that is
 * requested twice, even from two leaders, is made once. Loop thread only.
 *
 * @deprecated An inner part of a node, which only Synod should use. Programs change the members
 *     with {@link io.synod.api.membership.Membership}.
 */
@Deprecated
public final class ReconfigurationClient {
  /** The leader decides within its own time-out, and its answer arrives within this time. */
  private static final long ANSWERED_WITHIN_NANOS = Durations.PATIENCE;
  /** Before a change may be proposed, a leader must answer within this time. */
  private static final long NO_LEADER_NANOS = Durations.ELECTION + 2 * Durations.RESEND_MAX;
  /**
   * After that the node waits longer, because the next leader will know whether the change was
   * made.
   */
  private static final long UNKNOWN_NANOS = NO_LEADER_NANOS + ANSWERED_WITHIN_NANOS;
  /** A leader that does not answer for this time may be at the address that the change names. */
  private static final long MOVED_NANOS = 10 * Schedule.FOLLOW_CHANGES.nanos();
  private static final long CANCEL_NANOS = Durations.ELECTION;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final ActiveConfiguration tracker;
  private final Supplier<Optional<String>> problem;
  private final Map<Long, Ask> asks = new LinkedHashMap<>();
  private final Map<Long, Cancel> cancels = new LinkedHashMap<>();
  private Consumer<PendingChanged> events = event -> {};
  private final PeriodicTask following;

  /** The event that {@link #pending} has gained or lost a change. */
  public record PendingChanged() {}

  /** Receives the progress of a change. */
  public interface Listener {
    /** A sentence; called when it has changed. */
    void doing(String what);

    /** The last call. Never {@link ChangeOutcome.NotLeader}. */
    void done(ChangeOutcome outcome);
  }

  private record Redirect(Member leader, long sinceNanos) {}

  /** A change that was requested at this node. */
  private static final class Ask {
    private final Optional<Era> given;
    private final String what;
    private final UnaryOperator<Configuration> change;
    private final Listener listener;
    private final long deadline;
    private RequestReconfiguration message;
    private String doing = "";
    private long heardAt;
    /** This node uses an address of the change before the change is decided. */
    private Optional<Redirect> redirect = Optional.empty();
    /**
     * The leaders that may have proposed the change; if there is one, the change can no longer be
     * cancelled.
     */
    private final Set<NodeId> proposers = new TreeSet<>();
    /** The first leader that the request was sent to. */
    private Optional<NodeId> firstLeader = Optional.empty();

    Ask(Optional<Era> given, String what, UnaryOperator<Configuration> change, Listener listener,
        long now, long timeout) {
      this.what = what;
      this.given = given;
      this.change = change;
      this.listener = listener;
      this.heardAt = now;
      this.deadline = now + timeout;
    }

    boolean released() {
      return !proposers.isEmpty();
    }

    String text() {
      return doing.isEmpty() ? what : what + ": " + doing;
    }
  }

  /** A change that was requested at another node and is being cancelled here. */
  private record Cancel(NodeId asked, String what, long deadline, Consumer<Signal> then) {}

  /** A change that was requested at another node. */
  public record Elsewhere(NodeId asked, PendingChange change) {}

  /** {@code problem} returns why there is no leader or no quorum, as far as this node can tell. */
  public ReconfigurationClient(NodeContext context, ConfigurationSource configurations,
      WeakLeaderElection election, TotalOrderBroadcast broadcast, ActiveConfiguration tracker,
      Supplier<Optional<String>> problem) {
    this.context = context;
    this.following = Schedule.FOLLOW_CHANGES.asLongAs(
        () -> !asks.isEmpty() || !cancels.isEmpty(), context.timers(), this::tick);
    this.tracker = tracker;
    this.configurations = configurations;
    this.election = election;
    this.broadcast = broadcast;
    this.problem = problem;
  }

  /** @deprecated Use the constructor that takes the three layers. */
  @Deprecated
  public ReconfigurationClient(NodeContext context, ProtocolStack layers,
      ActiveConfiguration tracker, Supplier<Optional<String>> problem) {
    this(context, layers.configurations(), layers.election(), layers.broadcast(), tracker, problem);
  }

  /** Sets the receiver of the events. Set once, before the start. */
  public void onEvent(Consumer<PendingChanged> receiver) {
    events = receiver;
  }

  /** Whether that node may know the outcome of a change that this node waits for. */
  public boolean awaitsOutcomeFrom(NodeId id) {
    return asks.values().stream().anyMatch(ask -> mayKnowOutcome(ask).contains(id));
  }

  /** The leader that has proposed it may have failed; its successor is among the new members. */
  private static Set<NodeId> mayKnowOutcome(Ask ask) {
    Set<NodeId> nodes = new TreeSet<>(ask.proposers);
    Configuration wanted = ask.message.wanted();
    wanted.ids().stream().filter(id -> ask.released() && wanted.mayLead(id)).forEach(nodes::add);
    return nodes;
  }

  /** The changes that were requested at this node and whose outcome is not known yet. */
  public List<PendingChange> pending() {
    return asks.values().stream()
        .map(ask -> new PendingChange(ask.message.number(), ask.text())).toList();
  }

  /**
   * Changes the active configuration.
   *
   * @param expected the era that must be the last one; if it is empty, any era
   */
  public void change(Optional<Era> expected, Change change, Listener listener) {
    change(expected, change.text(), change::applyTo, listener);
  }

  /**
   * The same for any function of the last configuration.
   *
   * @param what the change as an operator would type it
   * @param change refuses with an IllegalArgumentException; may be called several times
   */
  public void change(
      Optional<Era> expected, String what, UnaryOperator<Configuration> change, Listener listener) {
    long timeout =
        context.settings().nanos(ChangeSettings.MEMBERSHIP_TIMEOUT) + ANSWERED_WITHIN_NANOS;
    beginInEra(new Ask(expected, what, change, listener, context.clock().nanos(), timeout));
  }

  /** The caller may have heard of an era from another node, a moment before this one does. */
  private void beginInEra(Ask ask) {
    if (ask.given.orElse(Era.ZERO).compareTo(lastEra()) <= 0) {
      begin(ask);
      following.start();
    } else if (context.clock().nanos() - ask.heardAt < Durations.WATCH) {
      TimerKind.POLL.after(context.timers(), Durations.POLL, () -> beginInEra(ask));
    } else {
      ask.listener.done(new ChangeOutcome.Refused("the last era is " + lastEra() + ", not "
          + ask.given.get() + ", as far as " + context.self() + " knows"));
    }
  }

  /** An auxiliary, or a replica that is behind, knows an active era that its log has not made. */
  private Era lastEra() {
    return Era.max(configurations.current(), configurations.active());
  }

  /**
   * Sends the request, for the first time or for a later era; refuses a change that is not possible
   * in that era. The leader replaces only the era that the request names, so the change must be
   * computed from that one. If it is forgotten, the leader can only say that the change was made.
   */
  private void begin(Ask ask) {
    Era era = ask.given.orElse(lastEra());
    Configuration before =
        configurations.known(era).orElseGet(() -> configurations.configuration(lastEra()));
    try {
      Configuration wanted = ask.change.apply(before);
      Optional<String> error = wanted.validationError().or(() -> tracker.refused(wanted));
      if (error.isPresent()) {
        throw new IllegalArgumentException(error.get());
      }
      ask.message = new RequestReconfiguration(context.random().nextLong(), era, wanted);
    } catch (IllegalArgumentException e) {
      ask.listener.done(new ChangeOutcome.Refused(e.getMessage()));
      return;
    }
    asks.put(ask.message.number(), ask);
    send(ask);
    events.accept(new PendingChanged());
  }

  /**
   * Sends a message to the leader. An auxiliary does not know who leads while all others answer, so
   * it asks all members that may lead; only the leader acts on the message.
   */
  private void toLeader(Message message) {
    Configuration active = configurations.activeConfiguration();
    Optional<NodeId> leader = broadcast.leading()
        ? Optional.of(context.self()) : election.leader();
    List<NodeId> receivers = leader.isEmpty() && active.isAuxiliary(context.self())
        ? active.ids().stream().filter(active::mayLead).toList() : leader.stream().toList();
    receivers.forEach(id -> context.effects().sendNow(id, message));
  }

  private void send(Ask ask) {
    ask.firstLeader = ask.firstLeader.or(election::leader);
    toLeader(ask.message);
    if (configurations.activeConfiguration().member(context.self()).isEmpty()) {
      // The change has removed this node, so it may not learn who leads now.
      mayKnowOutcome(ask).forEach(id -> context.effects().sendNow(id, ask.message));
    }
  }

  private void tick() {
    long now = context.clock().nanos();
    for (Ask ask : List.copyOf(asks.values())) {
      long timeout = ask.released() ? UNKNOWN_NANOS : NO_LEADER_NANOS;
      if (now - ask.heardAt >= timeout || now - ask.deadline >= 0) {
        end(ask, overdue(ask));
      } else {
        if (now - ask.heardAt >= MOVED_NANOS) {
          tryNewAddressOfLeader(ask);
        }
        send(ask);
      }
    }
    for (Map.Entry<Long, Cancel> entry : List.copyOf(cancels.entrySet())) {
      if (now - entry.getValue().deadline >= 0) {
        cancels.remove(entry.getKey()).then.accept(null);
      } else {
        send(entry.getKey(), entry.getValue());
      }
    }
  }

  /**
   * A member at a new address can send, and so it may lead, but nothing reaches it. Then only the
   * request itself tells where to send it.
   */
  private void tryNewAddressOfLeader(Ask ask) {
    election.leader().flatMap(ask.message.wanted()::member)
        .filter(leader -> ask.message.wanted().validationError().isEmpty())
        .ifPresent(leader -> redirect(ask, leader));
  }

  private void redirect(Ask ask, Member leader) {
    if (tracker.useAddresses(List.of(leader))) {
      ask.redirect = Optional.of(new Redirect(leader, context.clock().nanos()));
      tracker.isReached(leader.id(), 0); // asks it
    }
  }

  private boolean isReached(Redirect redirect) {
    return tracker.isReached(
        redirect.leader().id(), context.clock().nanos() - redirect.sinceNanos());
  }

  /** The leader cannot know this cause: to it, this node has fallen silent. */
  private Optional<String> wrongAddress(Ask ask) {
    return ask.redirect.filter(redirect -> !isReached(redirect)).map(Redirect::leader)
        .map(leader -> leader.id() + " does not answer at " + leader.displayAddress()
            + ": start it there, or correct the address");
  }

  private ChangeOutcome overdue(Ask ask) {
    String why = wrongAddress(ask).or(problem).orElse("the leader does not answer")
        + moved(context.self(), ask).map(self -> ". The leader answers at the new address: does "
            + self.id() + " listen at " + self.displayAddress() + "?").orElse("");
    return ask.released()
        ? new ChangeOutcome.Indeterminate(
            "it was proposed, but no leader reported the outcome in time: " + why)
        : ChangeText.unavailable("nothing was changed: " + why);
  }

  private void end(Ask ask, ChangeOutcome outcome) {
    asks.remove(ask.message.number());
    if (ask.redirect.isPresent() && !(outcome instanceof ChangeOutcome.Active)) {
      tracker.useAddresses(configurations.configuration(lastEra()).members());
    }
    ask.listener.done(outcome);
    events.accept(new PendingChanged());
  }

  /** A leader reports on a change that was requested at this node. */
  public void onProgress(NodeId from, ReconfigurationProgress progress) {
    Ask ask = asks.get(progress.number());
    if (ask == null) {
      return; // the answer to a duplicate request
    }
    if (progress.outcome().isEmpty()) {
      ask.heardAt = context.clock().nanos();
      if (!progress.step().equals(ask.doing)) {
        ask.doing = progress.step();
        ask.listener.doing(ask.doing);
      }
    } else if (!(progress.outcome().get() instanceof ChangeOutcome.NotLeader)) {
      conclude(from, ask, progress.outcome().get());
    }
  }

  private void conclude(NodeId leader, Ask ask, ChangeOutcome outcome) {
    boolean outdated = ask.message.expected().compareTo(lastEra()) < 0;
    if (!(outcome instanceof ChangeOutcome.Refused refused)) {
      end(ask, outcome);
    } else if (!List.of(leader).containsAll(ask.proposers) || ask.released() && !outdated) {
      // Also the same leader may have proposed it in an earlier ballot.
      end(ask, new ChangeOutcome.Indeterminate("the change may have been proposed, and the leader"
          + " now says: " + refused.reason()));
    } else if (outdated && ask.given.isEmpty()) {
      asks.remove(ask.message.number());
      ask.proposers.clear();
      begin(ask); // another change came first, of which this node did not know
    } else {
      end(ask, new ChangeOutcome.Refused(
          refused.reason() + wrongAddress(ask).map(why -> ". " + why).orElse(""),
          outdated ? ChangeOutcome.Refused.Kind.FINAL : refused.kind())); // its era never returns
    }
  }

  /** A signal about a change that was requested or is being cancelled at this node. */
  public void onSignal(NodeId from, ChangeSignal message) {
    Ask ask = asks.get(message.number());
    if (message.signal() == Signal.READY) {
      boolean wanted = ask != null;
      if (wanted && leadsBecauseOfItsNewAddress(from, ask)) {
        end(ask, overdue(ask));
        wanted = false;
      } else if (wanted && !isAtWantedAddress(from, ask)) {
        return;
      } else if (wanted) {
        ask.proposers.add(from);
      }
      answer(from, message, wanted ? Signal.PROPOSE : Signal.CANCELLED);
    } else if (message.signal() == Signal.CANCEL) {
      answer(from, message, cancel(ask) ? Signal.CANCELLED : Signal.TOO_LATE);
    } else {
      Cancel cancel = cancels.remove(message.number());
      if (cancel != null) {
        cancel.then.accept(message.signal());
      }
    }
  }

  /** A leader that tries a wrong address of this node seems to fail, and this node takes over. */
  private boolean leadsBecauseOfItsNewAddress(NodeId leader, Ask ask) {
    return leader.equals(context.self()) && !ask.released() && moved(leader, ask).isPresent()
        && ask.firstLeader.filter(first -> !first.equals(leader)).isPresent();
  }

  /** A leader tries the new addresses of the others, but cannot try its own. */
  private boolean isAtWantedAddress(NodeId leader, Ask ask) {
    Optional<Member> moved = moved(leader, ask);
    moved.ifPresent(member -> redirect(ask, member));
    return moved.isEmpty() || ask.redirect.map(this::isReached).orElse(true);
  }

  private Optional<Member> moved(NodeId id, Ask ask) {
    return ask.message.wanted().member(id)
        .filter(wanted -> configurations.activeConfiguration().member(id)
            .filter(now -> !now.address().equals(wanted.address())).isPresent());
  }

  private void answer(NodeId to, ChangeSignal question, Signal signal) {
    context.effects().sendNow(to, new ChangeSignal(question.number(), signal));
  }

  private boolean cancel(Ask ask) {
    if (ask == null || ask.released()) {
      return false;
    }
    toLeader(new ChangeSignal(ask.message.number(), Signal.CANCELLED));
    end(ask, new ChangeOutcome.Refused("it was cancelled; nothing was changed"));
    return true;
  }

  /**
   * Cancels the changes that were requested at this node, and those that other nodes have reported.
   */
  public void cancel(List<Elsewhere> elsewhere, Consumer<Cancellation> then) {
    List<String> cancelled = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (Ask ask : List.copyOf(asks.values())) {
      String what = ask.what;
      if (cancel(ask)) {
        cancelled.add(what);
      } else {
        failures.add(tooLate(what));
      }
    }
    int[] left = {elsewhere.size()};
    for (Elsewhere other : elsewhere) {
      String what = other.change().what();
      Cancel cancel = new Cancel(other.asked(), what, context.clock().nanos() + CANCEL_NANOS,
          signal -> {
            if (signal == Signal.CANCELLED) {
              cancelled.add(what);
            } else {
              failures.add(signal == null ? other.asked() + ", which received the request '" + what
                  + "', does not answer; try again" : tooLate(what));
            }
            if (--left[0] == 0) {
              then.accept(new Cancellation(cancelled, failures));
            }
          });
      cancels.put(other.change().number(), cancel);
      send(other.change().number(), cancel);
    }
    if (elsewhere.isEmpty()) {
      then.accept(new Cancellation(cancelled, failures));
    }
    following.start();
  }

  private static String tooLate(String what) {
    return "too late: '" + what + "' has been proposed and may take effect at any time; 'members"
        + " list' shows what is active";
  }

  private void send(long number, Cancel cancel) {
    context.effects().sendNow(cancel.asked, new ChangeSignal(number, Signal.CANCEL));
  }
}
