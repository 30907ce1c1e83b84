package io.synod.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.node.Node;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.runtime.Synod;
import io.synod.typed.Command;
import io.synod.typed.CommandFailedException;
import io.synod.typed.Context;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who checks a typed command of the node's own process before it enters the log. */
class TypedAdmissionTest {
  private static final Types<Words> TYPES = Types.of(1, Words.class).add(2, Add.class);
  private static final List<Thread> CONSTRUCTING = new CopyOnWriteArrayList<>();

  @TempDir
  private Path directory;
  private Node node;

  record Words(List<String> all) {}

  record Add(List<String> words) implements Command<Words, Integer> {
    Add {
      CONSTRUCTING.add(Thread.currentThread());
      if (words.isEmpty()) {
        throw new IllegalArgumentException("no words");
      }
    }

    @Override
    public Integer apply(Words state, Context context) {
      state.all().addAll(words);
      return state.all().size();
    }
  }

  private static class Decorator extends ForwardingStateMachine {
    private final StateMachine inner;

    Decorator(StateMachine inner) {
      this.inner = inner;
    }

    @Override
    protected StateMachine inner() {
      return inner;
    }
  }

  /** Has a check of its own, which counts its calls. */
  private static final class Counting extends ForwardingStateMachine {
    private final Supplier<StateMachine> inner;
    private final AtomicInteger checked;

    Counting(Supplier<StateMachine> inner, AtomicInteger checked) {
      this.inner = inner;
      this.checked = checked;
    }

    @Override
    protected StateMachine inner() {
      return inner.get();
    }

    @Override
    public byte[] admit(byte[] command) {
      checked.incrementAndGet();
      return super.admit(command);
    }
  }

  /** Returns when the node has applied one word. */
  private StateClient<Words> start(UnaryOperator<StateMachine> decorate) throws Exception {
    node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@localhost:9937")
        .set("synod.transport", "local").set("synod.data", directory.toString())
        .stateMachine(decorate.apply(new TypedStateMachine<>(TYPES, new Words(List.of())))).start();
    StateClient<Words> client = StateClient.of(TYPES, node);
    client.submit(new Add(List.of("first")));
    return client;
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void theThreadOfTheStateMachineDecodesACommandOnlyToApplyIt() throws Exception {
    StateClient<Words> client = start(Decorator::new);
    CONSTRUCTING.clear();

    client.submit(new Add(List.of("second")));

    assertThat(CONSTRUCTING).filteredOn(thread -> !thread.equals(Thread.currentThread()))
        .hasSize(1);
  }

  @Test
  void aCommandThatItsConstructorRefusesIsRejectedAndStopsNoReplica() throws Exception {
    StateClient<Words> client = start(typed -> typed);
    Add emptied = new Add(new ArrayList<>(List.of("gone")));
    emptied.words().clear();

    assertThatThrownBy(() -> client.submit(emptied)).isInstanceOf(CommandFailedException.class)
        .hasMessageContaining("not applied");
    assertThat(client.submit(new Add(List.of("second")))).isEqualTo(2);
  }

  @Test
  void aDecoratorWithItsOwnCheckSeesEachCommand() throws Exception {
    AtomicInteger checked = new AtomicInteger();
    StateClient<Words> client = start(typed -> new Counting(() -> typed, checked));
    checked.set(0);

    client.submit(new Add(List.of("second")));

    assertThat(checked).hasValue(1);
  }

  @Test
  void aDecoratorThatHidesItsInnerMachineSeesEachCommand() throws Exception {
    AtomicInteger checked = new AtomicInteger();
    StateClient<Words> client = start(typed -> {
      Map<String, StateMachine> hidden = Map.of("inner", typed);
      return new Counting(() -> hidden.get("inner"), checked);
    });
    checked.set(0);

    client.submit(new Add(List.of("second")));

    assertThat(checked).hasValue(1);
  }
}
