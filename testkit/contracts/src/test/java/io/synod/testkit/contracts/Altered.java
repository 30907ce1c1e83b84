package io.synod.testkit.contracts;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Effects;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.broadcast.PipelinedBroadcastPlugin;
import io.synod.consensus.MultiPaxosPlugin;
import io.synod.register.StableRegisterPlugin;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.platform.commons.support.ReflectionSupport;

/** The built-in modules with changed calls, to make both wrong modules and unusual ones. */
final class Altered {
  private Altered() {}

  /** Answers a call instead of {@code inner}; {@code proceed} passes it on with {@code args}. */
  interface Around {
    Object call(Object[] args, Callable<Object> proceed) throws Exception;
  }

  /** Wraps a layer, or what it is made from. */
  interface Change {
    <T> T wrap(Class<T> type, T inner, NodeContext node);

    default Change and(Change other) {
      Change first = this;
      return new Change() {
        @Override
        public <T> T wrap(Class<T> type, T inner, NodeContext node) {
          return other.wrap(type, first.wrap(type, inner, node), node);
        }
      };
    }
  }

  /** Changes the methods of {@code layer} whose names match, separately for each object. */
  static <L> Change each(Class<L> layer, String methods, BiFunction<L, NodeContext, Around> make) {
    return new Change() {
      @Override
      public <T> T wrap(Class<T> type, T inner, NodeContext node) {
        if (!type.equals(layer)) {
          return inner;
        }
        Around around = make.apply(layer.cast(inner), node);
        List<String> names = List.of(methods.split(" "));
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
            (proxy, method, args) -> names.contains(method.getName())
                ? around.call(args, () -> invoke(method, inner, args))
                : invoke(method, inner, args)));
      }
    };
  }

  private static Object invoke(Method method, Object inner, Object[] args) {
    return ReflectionSupport.invokeMethod(method, inner, args);
  }

  static Change around(Class<?> layer, String methods, Around around) {
    return each(layer, methods, (inner, node) -> around);
  }

  /** Replaces the arguments of that type; null drops the call. */
  static <A> Change argument(Class<?> layer, String methods, Class<A> type, UnaryOperator<A> by) {
    return around(layer, methods, (args, proceed) -> {
      for (int i = 0; i < args.length; i++) {
        args[i] = type.isInstance(args[i]) ? by.apply(type.cast(args[i])) : args[i];
      }
      return Arrays.asList(args).contains(null) ? null : proceed.call();
    });
  }

  /** A copy of a record with another value for one component. */
  @SuppressWarnings("unchecked") // The constructor is that of the given record.
  static <R> R with(R record, String component, Object value) {
    List<RecordComponent> parts = List.of(record.getClass().getRecordComponents());
    try {
      return (R) record.getClass()
          .getConstructor(parts.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
          .newInstance(parts.stream().map(part -> part.getName().equals(component) ? value
              : invoke(part.getAccessor(), record, null)).toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static NodeContext context(NodeContext node, Change change) {
    return with(node, "effects", change.wrap(Effects.class, node.effects(), node));
  }

  static Plugins.Register register(Change change) {
    return new ForwardingPlugin.Register(new StableRegisterPlugin()) {
      @Override
      public LocalAcceptor acceptor(NodeContext node, ConfigurationSource eras) {
        return change.wrap(LocalAcceptor.class, inner.acceptor(context(node, change), eras), node);
      }

      @Override
      public RoundBasedRegister register(
          NodeContext node, Function<Configuration, QuorumSystem> quorums) {
        return change.wrap(
            RoundBasedRegister.class, inner.register(context(node, change), quorums), node);
      }
    };
  }

  static Plugins.Consensus consensus(Change change) {
    return new ForwardingPlugin.Consensus(new MultiPaxosPlugin()) {
      @Override
      public RoundBasedConsensus create(
          NodeContext node, RoundBasedRegister register, ConfigurationSource eras) {
        return change.wrap(RoundBasedConsensus.class,
            inner.create(node, change.wrap(RoundBasedRegister.class, register, node), eras), node);
      }
    };
  }

  static Plugins.Broadcast broadcast(Change change) {
    return new ForwardingPlugin.Broadcast(new PipelinedBroadcastPlugin()) {
      @Override
      public TotalOrderBroadcast create(
          NodeContext node, RoundBasedConsensus consensus, LocalAcceptor acceptor,
          ConfigurationSource eras, Snapshots snapshots) {
        return change.wrap(TotalOrderBroadcast.class, inner.create(context(node, change), consensus,
            change.wrap(LocalAcceptor.class, acceptor, node), eras, snapshots), node);
      }
    };
  }
}
