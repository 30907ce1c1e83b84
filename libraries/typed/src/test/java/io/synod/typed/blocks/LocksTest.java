package io.synod.typed.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.blocks.Locks.Acquire;
import io.synod.typed.blocks.Locks.Holder;
import io.synod.typed.blocks.Locks.Lock;
import io.synod.typed.blocks.Locks.Release;
import org.junit.jupiter.api.Test;

/** Each command takes 1 s of log time. */
class LocksTest {
  private final TypedClient<Blocks> client = Blocks.client();

  private long acquire(String owner, int millis) {
    return client.submit(new Acquire("door", owner, millis)).orElseThrow().token();
  }

  @Test
  void onlyOneOwnerHasALock() {
    long token = acquire("Ann", 10_000);

    assertThat(client.submit(new Acquire("door", "Bob", 10_000))).isEmpty();
    assertThat(acquire("Ann", 10_000)).as("the owner repeats the command").isEqualTo(token);
    assertThat(client.query(new Holder("door")).orElseThrow().owner()).isEqualTo("Ann");
    assertThat(client.submit(new Release("door", token))).isTrue();
    assertThat(acquire("Bob", 10_000)).isGreaterThan(token);
    assertThat(client.submit(new Release("door", token))).as("an old token").isFalse();
  }

  @Test
  void aLockEndsByItself() {
    long token = acquire("Ann", 500);

    assertThat(acquire("Bob", 500)).isGreaterThan(token);
  }

  /** The node writes the time into the log then, so that queries notice it. */
  @Test
  void theStateMachineReportsTheNextExpiry() {
    Blocks blocks = Blocks.empty();
    TypedStateMachine<Blocks> machine = new TypedStateMachine<>(Blocks.TYPES, blocks);

    blocks.locks().held().put("door", new Lock("Ann", 1, 3000));
    blocks.locks().held().put("gate", new Lock("Bob", 2, 2000));
    TypedStateMachine<Blocks> locked = new TypedStateMachine<>(Blocks.TYPES, blocks);

    assertThat(machine.nextDeadlineMillis(1000)).isEmpty();
    assertThat(locked.nextDeadlineMillis(1000)).hasValue(2000);
    assertThat(locked.nextDeadlineMillis(2000)).hasValue(3000);
    assertThat(locked.nextDeadlineMillis(3000)).isEmpty();
  }
}
