package io.synod.runtime.node.members;

import io.synod.api.effect.Clock;
import io.synod.api.format.Feature;
import io.synod.api.membership.Cancellation;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangePlan;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Membership;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.Seat;
import io.synod.api.message.ClientMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.transport.PeerAddress;
import io.synod.node.NodeCore;
import io.synod.reconfig.ChangeSettings;
import io.synod.reconfig.change.ChangePlanner;
import io.synod.reconfig.change.PlanInput;
import io.synod.reconfig.change.ReconfigurationClient;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.QuorumShift;
import io.synod.reconfig.rules.Suspension;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.PassiveMembers;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.loop.LoopTimers;
import io.synod.runtime.node.request.CallerFutures;
import io.synod.runtime.node.request.LoopQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Passes requests about members from any thread to the loop. */
public final class NodeMembership implements Membership {
  private static final long CHECK_NANOS = Duration.ofMillis(10).toNanos();
  private static final long TURN_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long TRANSFER_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long ASK_AGAIN_NANOS = TRANSFER_NANOS / 5;

  /** Runs a question on the loop. */
  public interface LoopCaller {
    /** The stage fails if the node has stopped. */
    <T> CompletionStage<T> ask(Consumer<LoopQuery<T>> body);
  }

  /** The other parts of the node that a {@link NodeMembership} uses. */
  public record MembershipServices(
      LoopTimers timers, Clock clock, CallerFutures completions,
      NodeConfig config) {}

  private final LoopCaller caller;
  private final NodeCore core;
  private final MembershipServices services;

  public NodeMembership(LoopCaller caller, NodeCore core, MembershipServices services) {
    this.caller = caller;
    this.core = core;
    this.services = services;
  }

  @Override
  public CompletionStage<MembershipStatus> status() {
    return caller.ask(query -> query.answer(core.members().status()));
  }

  @Override
  public CompletionStage<ChangePlan> plan(Change change) {
    Objects.requireNonNull(change, "change");
    if (change instanceof Change.Variant variant) {
      return lookUp(variant).thenCompose(found -> facts().thenCompose(f -> plan(found.get(), f)));
    }
    return facts().thenCompose(f -> plan(
        completed(change, f.replaced(), applied(change, f.replaced()), f.logFormat()),
        f, List.of()));
  }

  /** A member that adds itself again after a restart may be suspended, which ends by itself. */
  private static Configuration applied(Change change, Configuration before) {
    boolean isMember = change instanceof Change.Add add && Suspension.lifted(before).members()
        .stream().map(Seat::of).anyMatch(add.seat()::equals);
    return isMember ? before : change.applyTo(before);
  }

  private Configuration completed(
      Change change, Configuration before, Configuration wanted, int logFormat) {
    requireReadable(before, wanted, logFormat);
    Plugins.Consensus own = services.config.module(Slot.CONSENSUS, Plugins.Consensus.class);
    if (change instanceof Change.Mode && own.mode().isEmpty()) {
      throw new IllegalArgumentException(Slot.CONSENSUS.key() + " = " + own.name()
          + " has only one mode: restart the nodes with another consensus first");
    }
    return RequestedQuorums.areNamedBy(change)
        ? RequestedQuorums.completed(wanted, services.config, logFormat) : wanted;
  }

  /** A leader of an earlier release could not read the request. A new log is about to rise. */
  private static void requireReadable(Configuration before, Configuration wanted, int level) {
    Optional<String> refusal = Feature.refusalOfNames(wanted.ids(), level)
        .or(() -> Feature.refusalOfSites(before, wanted, level));
    if (refusal.isPresent() && level > Feature.NEW_LOG) {
      throw new IllegalArgumentException(refusal.get());
    }
  }

  private CompletionStage<PlanInput> facts() {
    return caller.ask(query -> query.answer(core.report().planInput(core.members().status())));
  }

  /**
   * Reads files, so it uses neither the caller's thread nor the one that answers commands. The
   * supplier throws the refusal, if there is one.
   */
  private CompletionStage<Supplier<VariantChange>> lookUp(Change.Variant variant) {
    return aside("variant", () -> {
      try {
        VariantChange change = new VariantChange(services.config, variant);
        return () -> change;
      } catch (IllegalArgumentException e) {
        return () -> {
          throw e;
        };
      }
    });
  }

  private CompletionStage<ChangePlan> plan(VariantChange change, PlanInput facts) {
    Configuration before = facts.replaced();
    Configuration after =
        RequestedQuorums.completed(change.applyTo(before), services.config, facts.logFormat());
    return plan(after, facts, change.warnings(before, after));
  }

  private CompletionStage<ChangePlan> plan(
      Configuration after, PlanInput facts, List<String> warnings) {
    return caller.<List<String>>ask(query -> core.members().objections(after, query::answer))
        .thenApply(why -> new ChangePlanner(rules(), new PassiveMembers(services.config), facts)
            .also(why, warnings).plan(after));
  }

  private ConfigurationRules rules() {
    return core.members().coordinator().rules();
  }

  @Override
  public CompletionStage<ChangeOutcome> change(Change change, Consumer<String> progress) {
    return change(Optional.empty(), change, progress);
  }

  @Override
  public CompletionStage<ChangeOutcome> change(
      Era expected, Change change, Consumer<String> progress) {
    return change(Optional.of(expected), change, progress);
  }

  private CompletionStage<ChangeOutcome> change(
      Optional<Era> expected, Change change, Consumer<String> progress) {
    Objects.requireNonNull(change, "change");
    Objects.requireNonNull(progress, "progress");
    if (change instanceof Change.Variant variant) {
      return lookUp(variant).thenCompose(found -> status().thenCompose(
          status -> changeVariant(expected, variant, found, status, progress)));
    } else if (change instanceof Change.Add add && add.seat().id().equals(services.config.node())) {
      return addSelfInTurn(expected, add, progress, services.clock.nanos()
          + services.config.settings().nanos(ChangeSettings.MEMBERSHIP_TIMEOUT));
    }
    return request(expected, change, progress);
  }

  /** Nodes that add themselves start together, and the cluster makes one change at a time. */
  private CompletionStage<ChangeOutcome> addSelfInTurn(
      Optional<Era> expected, Change.Add add, Consumer<String> progress, long deadline) {
    return caller.<Optional<List<PeerAddress>>>ask(query -> query.answer(membersToAsk()))
        .thenCompose(others -> others.map(those -> addSelf(expected, add, those, progress))
            .orElseGet(() -> request(expected, add, progress)))
        .thenCompose(outcome -> {
          if (!(outcome instanceof ChangeOutcome.Refused refused)
              || refused.kind() != ChangeOutcome.Refused.Kind.BUSY
              || services.clock.nanos() - deadline >= 0) {
            return CompletableFuture.completedStage(outcome);
          }
          return caller.<String>ask(query -> {
            services.completions.run(() -> progress.accept("waiting, because " + refused.reason()));
            services.timers.after(TURN_NANOS, () -> query.answer(""));
          }).thenCompose(waited -> addSelfInTurn(expected, add, progress, deadline));
        });
  }

  /** Empty if this node is a member. The file of an empty node may name it although it is none. */
  private Optional<List<PeerAddress>> membersToAsk() {
    NodeStatus status = core.report().status();
    NodeId self = status.node();
    if (status.configuration().member(self).isPresent() && !core.isEmpty()) {
      return Optional.empty();
    }
    Map<NodeId, PeerAddress> known = new TreeMap<>(services.config.members());
    status.configuration().members().stream().filter(Member::isProcess).forEach(
        member -> known.put(member.id(), PeerAddress.parse(member.acceptor().getAuthority())));
    known.remove(self);
    known.values().remove(services.config.listen()); // that of a former member
    return Optional.of(List.copyOf(known.values()));
  }

  private CompletionStage<ChangeOutcome> addSelf(
      Optional<Era> expected, Change.Add add, List<PeerAddress> others, Consumer<String> progress) {
    if (others.isEmpty()) {
      return refused(add.seat().id() + " knows no member to ask: name one in "
          + RuntimeSettings.MEMBERS.key() + ", or request the change at a member");
    }
    OwnAddition addition = new OwnAddition(services.config,
        new ClientMessage.Join(add.seat().toString(), expected),
        step -> caller.ask(query -> {
          services.completions.run(() -> progress.accept(step));
          query.answer(step);
        }));
    return aside("join", () -> withWarnings(addition.at(others), after -> after.members(
            after.members().stream().filter(m -> !m.id().equals(add.seat().id())).toList())))
        .thenCompose(outcome -> caller.ask(query -> query.answer(outcome)));
  }

  /** Runs {@code work}, which may block, on a thread of its own. */
  private <T> CompletionStage<T> aside(String purpose, Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> {
      Thread thread = new Thread(task, "synod-" + services.config.node() + "-" + purpose);
      thread.setDaemon(true);
      thread.start();
    });
  }

  /** A leader of an earlier release could not say why it refuses, so this node checks first. */
  private CompletionStage<ChangeOutcome> changeVariant(
      Optional<Era> expected, Change what, Supplier<VariantChange> found, MembershipStatus status,
      Consumer<String> progress) {
    try {
      VariantChange change = found.get();
      Configuration after = change.applyTo(status.configuration());
      Optional<String> refusal = rules().judge(status.configuration(), after).refusal();
      if (refusal.isPresent()) {
        return refused(refusal.get());
      }
      return caller.<List<String>>ask(query -> {
        change.ofModules().ifPresent(rest -> services.completions.run(() -> progress.accept(rest)));
        core.members().coordinator().inspection().check(after, query::answer);
      }).thenCompose(why -> why.isEmpty()
          ? request(expected, what, change::applyTo, progress)
          : refused(String.join("; ", why) + "; nothing was changed"));
    } catch (IllegalArgumentException e) {
      return refused(e.getMessage());
    }
  }

  private static CompletionStage<ChangeOutcome> refused(String why) {
    return CompletableFuture.completedStage(new ChangeOutcome.Refused(why));
  }

  private CompletionStage<ChangeOutcome> request(
      Optional<Era> expected, Change change, Consumer<String> progress) {
    return request(expected, change, before -> applied(change, before), progress);
  }

  @SuppressWarnings("deprecation") // ReconfigurationClient is deprecated only for users
  private CompletionStage<ChangeOutcome> request(
      Optional<Era> expected, Change asked, UnaryOperator<Configuration> change,
      Consumer<String> progress) {
    AtomicReference<Configuration> replaced = new AtomicReference<>();
    return caller.<ChangeOutcome>ask(query ->
        core.members().client().change(expected, asked.text(),
        before -> {
          replaced.set(before);
          return completed(asked, before, change.apply(before), core.report().status().logFormat());
        },
        new ReconfigurationClient.Listener() {
          @Override
          public void doing(String what) {
            services.completions.run(() -> progress.accept(what));
          }

          @Override
          public void done(ChangeOutcome outcome) {
            query.answer(outcome);
          }
        })).thenApply(outcome -> withWarnings(outcome, after -> replaced.get()));
  }

  /**
   * The asked node finds the warnings itself, because a leader of an earlier release would send
   * none.
   */
  private ChangeOutcome withWarnings(ChangeOutcome outcome, UnaryOperator<Configuration> before) {
    if (!(outcome instanceof ChangeOutcome.Active active)) {
      return outcome;
    }
    Configuration after = active.configuration();
    Configuration last = before.apply(after);
    return new ChangeOutcome.Active(active.era(), after, active.safeToStop(),
        Stream.concat(QuorumShift.warning(rules().quorums(), last, after).stream(),
            rules().siteWarnings(last, after).stream()).toList());
  }

  @Override
  public CompletionStage<Void> want(MemberGoal goal) {
    Objects.requireNonNull(goal, "goal");
    return caller.ask(
        query -> core.members().goal().want(goal, () -> query.answer(null), query::refuse));
  }

  @Override
  public CompletionStage<MemberGoal.Progress> goal() {
    return caller.ask(query -> query.answer(core.members().goal().progress()));
  }

  @Override
  public CompletionStage<Cancellation> cancel() {
    return caller.ask(query -> core.members().cancel(query::answer));
  }

  @Override
  public CompletionStage<NodeId> transferLeadership(NodeId to) {
    Objects.requireNonNull(to, "to");
    return caller.ask(query -> {
      NodeStatus status = core.report().status();
      Configuration members = status.configuration();
      List<NodeId> leaders = members.ids().stream().filter(members::mayLead).toList();
      if (members.member(to).isEmpty()) {
        query.refuse(new IllegalArgumentException(
            to + " is not a member; the members are " + members.ids()));
      } else if (!members.mayLead(to)) {
        query.refuse(new IllegalArgumentException(
            to + " may not lead in era " + status.era() + "; choose one of " + leaders));
      } else if (!members.mayLead(status.node())) {
        query.refuse(new IllegalArgumentException(
            status.node() + " may not lead in era " + status.era() + " and cannot transfer"
                + " the leadership; ask one of " + leaders));
      } else {
        core.leadership().request(to);
        awaitLeader(query, to, services.clock.nanos() + TRANSFER_NANOS, services.clock.nanos());
      }
    });
  }

  /**
   * Repeats the request, because an election ranks a member that has just become a candidate after
   * the present leader.
   */
  private void awaitLeader(LoopQuery<NodeId> query, NodeId to, long deadline, long askedNanos) {
    long now = services.clock.nanos();
    Optional<NodeId> leader = core.report().status().leader();
    if (leader.equals(Optional.of(to))) {
      query.answer(to);
    } else if (now - deadline >= 0) {
      query.refuse(new IllegalStateException(to + " does not lead after "
          + TRANSFER_NANOS / 1_000_000_000 + " s; the leader is "
          + leader.map(NodeId::name).orElse("unknown") + ". Is " + to + " up?"));
    } else if (now - askedNanos >= ASK_AGAIN_NANOS) {
      core.leadership().request(to);
      awaitLeader(query, to, deadline, now);
    } else {
      services.timers.after(CHECK_NANOS, () -> awaitLeader(query, to, deadline, askedNanos));
    }
  }
}
