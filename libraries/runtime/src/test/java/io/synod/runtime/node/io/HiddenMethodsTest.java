package io.synod.runtime.node.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.replication.DiskStateMachine;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HiddenMethodsTest {
  /** Has only the methods without a default. */
  private record Bare(Object holder) implements StateMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return new byte[0];
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[0];
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  private static StateMachine forwarding(StateMachine inner) {
    return new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        return inner;
      }
    };
  }

  /** Overrides every method, and gives that answer. */
  private static <T> T full(Class<T> type, Supplier<Object> answer) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (proxy, method, arguments) -> answer.get()));
  }

  private final StateMachine full = full(StateMachine.class, () -> null);

  @Test
  void eachHiddenMethodIsNamedHoweverTheMachineIsHeld() {
    StateMachine inner = full;
    Supplier<StateMachine> lambda = () -> inner;
    List<String> optional = Stream.of(StateMachine.class.getMethods()).filter(Method::isDefault)
        .filter(method -> !method.getName().equals("extras"))
        .map(method -> " " + method.getName() + "()").toList();
    for (Object holder : List.of(inner, lambda, Optional.of(new AtomicReference<>(inner)),
        List.of(inner), new StateMachine[] {inner}, forwarding(inner))) {
      assertThat(new HiddenMethods(forwarding(new Bare(holder))).warning().orElseThrow())
          .contains("Bare hides").contains(optional);
    }
  }

  @Test
  void aDecoratorThatHidesNothingThatIsUsedGetsNoWarning() {
    assertThat(new HiddenMethods(forwarding(full)).warning()).isEmpty();
    assertThat(new HiddenMethods(new Bare(forwarding(new Bare("")))).warning()).isEmpty();
  }

  @Test
  void aHiddenDiskIsRefusedUnlessTheDecoratorHasOpenedIt() {
    HiddenMethods open = new HiddenMethods(forwarding(full(DiskStateMachine.class, () -> false)));
    assertThat(open.refusal()).isEmpty();
    assertThat(open.warning().orElseThrow()).contains("hides the interface DiskStateMachine");
    assertThat(new HiddenMethods(forwarding(full(DiskStateMachine.class, () -> {
      throw new IllegalStateException("no directory");
    }))).refusal()).isPresent();
  }
}
