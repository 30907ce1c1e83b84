package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import io.synod.api.broadcast.ForwardingBroadcast;
import io.synod.api.consensus.ForwardingConsensus;
import io.synod.api.election.ForwardingElection;
import io.synod.api.model.ForwardingQuorumSystem;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.reconfig.ForwardingConfigurationSource;
import io.synod.api.register.ForwardingAcceptor;
import io.synod.api.register.ForwardingRegister;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ForwardingJournal;
import io.synod.api.storage.ForwardingSnapshotStore;
import io.synod.api.storage.ForwardingStorage;
import io.synod.api.storage.Storage;
import io.synod.api.transport.ForwardingTransport;
import io.synod.quorum.DisklessPlugin;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A method that a decorator does not forward would silently run the default of its interface. */
@Tag("slow")
class ForwardingTest {
  /** These only call other methods, and would pass by a decorator that overrides those. */
  private static final Set<String> SHORTHANDS = Set.of("activate", "activeConfiguration");

  @TestFactory
  Stream<DynamicTest> everyMethodIsForwarded() {
    return Stream.concat(
        Stream.of(ForwardingAcceptor.class, ForwardingRegister.class, ForwardingConsensus.class,
            ForwardingElection.class, ForwardingBroadcast.class, ForwardingQuorumSystem.class,
            ForwardingConfigurationSource.class, ForwardingJournal.class,
            ForwardingSnapshotStore.class, ForwardingTransport.class),
        Arrays.stream(ForwardingPlugin.class.getClasses()))
        .map(type -> DynamicTest.dynamicTest(type.getName(), () -> assertThat(notForwarded(
            type.getInterfaces()[0], inner -> mock(type,
                withSettings().useConstructor(inner).defaultAnswer(CALLS_REAL_METHODS))))
            .as("methods that %s does not forward", type.getName()).isEmpty()));
  }

  @Test
  void aStorageForwardsAllButItsJournal() throws Exception {
    assertThat(notForwarded(Storage.class, inner -> new ForwardingStorage((Storage) inner, null)))
        .containsExactly("journal");
  }

  @Test
  void aStateMachineForwardsAllMethods() throws Exception {
    assertThat(notForwarded(StateMachine.class, inner -> new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        return (StateMachine) inner;
      }
    })).isEmpty();
  }

  @Test
  void everySlotHasABaseClassForItsPlugins() {
    assertThat(Arrays.stream(ForwardingPlugin.class.getClasses())
        .<Object>map(type -> type.getInterfaces()[0]))
        .containsExactlyInAnyOrder(
            Arrays.stream(Slot.values()).filter(Slot::isChosen).map(Slot::factory).toArray());
  }

  @Test
  void decoratedQuorumsAreAnotherObjectOnlyIfTheyChange() {
    List<NodeId> ids = Stream.of("n1", "n2", "n3", "n4").map(NodeId::of).toList();
    QuorumSystem system = new Decorated(new DisklessPlugin().create(ids, Settings.DEFAULTS));

    assertThat(system.excluding(Set.of())).isSameAs(system);
    assertThat(system.excluding(Set.of(ids.get(0)))).isNotSameAs(system)
        .isInstanceOf(Decorated.class);
  }

  private static final class Decorated extends ForwardingQuorumSystem {
    Decorated(QuorumSystem inner) {
      super(inner);
    }

    @Override
    protected QuorumSystem around(QuorumSystem other) {
      return new Decorated(other);
    }
  }

  private static List<String> notForwarded(Class<?> type, UnaryOperator<Object> decorate)
      throws ReflectiveOperationException {
    List<List<?>> calls = new ArrayList<>();
    Object decorator = decorate.apply(Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
          calls.add(call(method, arguments == null ? new Object[0] : arguments));
          return sample(method.getReturnType(), 0);
        }));
    List<String> missing = new ArrayList<>();
    for (Method method : type.getMethods()) {
      if (Modifier.isStatic(method.getModifiers())
          || method.isDefault() && SHORTHANDS.contains(method.getName())) {
        continue;
      }
      Object[] arguments = IntStream.range(0, method.getParameterCount())
          .mapToObj(place -> sample(method.getParameterTypes()[place], place)).toArray();
      calls.clear();
      Object result = method.invoke(decorator, arguments);
      if (!calls.equals(List.of(call(method, arguments)))
          || result != null && !result.equals(sample(method.getReturnType(), 0))) {
        missing.add(method.getName());
      }
    }
    return missing;
  }

  private static List<?> call(Method method, Object[] arguments) {
    return List.of(
        method.getName(), List.of(method.getParameterTypes()), Arrays.asList(arguments));
  }

  /** Differs for neighbouring parameters of one primitive type. */
  private static Object sample(Class<?> type, int place) {
    if (type == boolean.class) {
      return place % 2 == 0;
    } else if (!type.isPrimitive() || type == void.class) {
      return null;
    }
    Object one = Array.newInstance(type, 1);
    Array.setByte(one, 0, (byte) (place + 1));
    return Array.get(one, 0);
  }
}
