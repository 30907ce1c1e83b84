package io.synod.testkit.simulator;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.storage.DurableRecord;
import io.synod.register.readlease.LeaseSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The register of a variant with one broken rule of leases. The classes are those of production,
 * but their clock or their messages are changed.
 */
record BrokenLeases(
    Plugins.Register inner, UnaryOperator<NodeContext> acceptors,
    UnaryOperator<NodeContext> proposers) implements Plugins.Register {
  private static final Duration FAR_TOO_LONG = Duration.ofSeconds(20);

  /** The variant with its register replaced. */
  private static Variant with(
      Variant variant, UnaryOperator<NodeContext> acceptors,
      UnaryOperator<NodeContext> proposers) {
    return variant.with(new BrokenLeases(variant.register(), acceptors, proposers));
  }

  /** A leader that uses the lease for longer than it requested. */
  static Variant servedAfterExpiry(Variant variant) {
    long asked = variant.settings().nanos(LeaseSettings.DURATION);
    return with(variant, own -> own, own -> changed(
        own, own.clock(), new Sending(own.effects(),
            message -> message instanceof RequestReadLease requestReadLease
            ? new RequestReadLease(requestReadLease.ballot(), requestReadLease.number(), asked)
            : message),
        own.settings().with(LeaseSettings.DURATION, FAR_TOO_LONG)));
  }

  /** A leader that uses the wall clock. */
  static Variant byWallClock(Variant variant) {
    return with(variant, own -> own, own -> changed(
        own, new TimeOfDay(own.clock()), own.effects(), own.settings()));
  }

  /** An acceptor that does not wait after a restart. */
  static Variant restartedWithoutWaiting(Variant variant) {
    Map<NodeId, Integer> starts = new TreeMap<>();
    return with(variant, own -> {
      boolean again = starts.merge(own.self(), 1, Integer::sum) > 1;
      return again
          ? changed(own, new RacingClock(own.clock()), own.effects(), own.settings()) : own;
    }, own -> own);
  }

  /** An acceptor that grants a lease and then excludes no other proposer. */
  static Variant grantedInVain(Variant variant) {
    return with(
        variant, own -> changed(own, new RacingClock(own.clock()), own.effects(), own.settings()),
        own -> own);
  }

  private static NodeContext changed(
      NodeContext own, Clock clock, Effects effects, Settings settings) {
    return new NodeContext(
        own.self(), own.incarnation(), own.initialConfiguration(), effects, clock, own.timers(),
        own.random(), own.log(), settings);
  }

  @Override
  public LocalAcceptor acceptor(NodeContext context, ConfigurationSource configurations) {
    return inner.acceptor(acceptors.apply(context), configurations);
  }

  @Override
  public RoundBasedRegister register(
      NodeContext context, Function<Configuration, QuorumSystem> quorums) {
    return inner.register(proposers.apply(context), quorums);
  }

  @Override
  public boolean stable() {
    return inner.stable();
  }

  @Override
  public String name() {
    return inner.name();
  }

  @Override
  public String description() {
    return inner.description();
  }

  @Override
  public List<Setting<?>> settings() {
    return inner.settings();
  }

  private record TimeOfDay(Clock inner) implements Clock {
    @Override
    public long nanos() {
      return inner.wallMillis() * 1_000_000;
    }

    @Override
    public long wallMillis() {
      return inner.wallMillis();
    }
  }

  /** An hour later at every reading. */
  private static final class RacingClock implements Clock {
    private final Clock inner;
    private long ahead;

    RacingClock(Clock inner) {
      this.inner = inner;
    }

    @Override
    public long nanos() {
      ahead += Duration.ofHours(1).toNanos();
      return inner.nanos() + ahead;
    }

    @Override
    public long wallMillis() {
      return inner.wallMillis();
    }
  }

  /** Changes what is sent. */
  private record Sending(Effects inner, UnaryOperator<Message> change) implements Effects {
    @Override
    public void persist(DurableRecord record) {
      inner.persist(record);
    }

    @Override
    public void sendAfterSync(NodeId to, Message message) {
      inner.sendAfterSync(to, change.apply(message));
    }

    @Override
    public void sendNow(NodeId to, Message message) {
      inner.sendNow(to, change.apply(message));
    }

    @Override
    public void afterSync(Runnable then) {
      inner.afterSync(then);
    }

    @Override
    public void dropBeforeCheckpoint() {
      inner.dropBeforeCheckpoint();
    }
  }
}
