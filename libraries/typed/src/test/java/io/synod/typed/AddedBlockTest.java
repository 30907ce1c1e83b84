package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.StateMachine;
import io.synod.typed.blocks.Counters;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.Part;
import io.synod.typed.commit.Transactions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Version 2 of an application adds leases and transactions. */
class AddedBlockTest {
  private static final Leases.Terms TERMS = new Leases.Terms(Duration.ofSeconds(7), 3, 5);
  private static final Types<One> ONE = Types.of(1, One.class).addAll(100, Counters.TYPES);
  private static final Types<Two> TWO = Types.of(1, Two.class).addAll(100, Counters.TYPES)
      .addBlock(200, Leases.TYPES, () -> new Leases(TERMS))
      .addBlock(300, Transactions.TYPES, Transactions::new).add(2, GetTerms.class)
      .add(3, Raise.class).version(2);
  private static final Counters.Add ADD = new Counters.Add("a", 1);

  private final SharedLog log = new SharedLog("n1", "n2");

  record One(Counters counters) implements Counters.In {}

  record Two(Counters counters, @Since(2) Leases leases, @Since(2) Transactions transactions)
      implements Counters.In, Leases.In, Transactions.In {}

  record GetTerms() implements Query<Two, Leases.Terms> {
    @Override
    public Leases.Terms answer(Two state, Context context) {
      return state.leases().terms();
    }
  }

  @Since(2)
  record Raise() implements Part<Two, Void> {
    @Override
    public List<String> keys() {
      return ADD.keys();
    }

    @Override
    public Void prepare(Two state, Context context) {
      return null;
    }

    @Override
    public void commit(Two state, Context context) {
      ADD.apply(state, context);
    }
  }

  private record Restored(InstanceId instance, long timeMillis, long tokenFloor)
      implements StateMachine.Context {}

  private static Replica<One> one() {
    return new Replica<>(ONE, new One(new Counters()));
  }

  private static Replica<Two> two() {
    return new Replica<>(TWO, new Two(new Counters(), new Leases(TERMS), new Transactions()));
  }

  @Test
  void untilItIsActiveBothReleasesReadEachOthersSnapshots() throws IOException {
    Replica<One> earlier = log.start("n1", one());
    Replica<Two> later = log.start("n2", two());
    log.settle();
    log.submit("n2", TWO.encode(ADD));

    later.restore(earlier.snapshot());
    earlier.restore(later.snapshot());

    assertThat(earlier.client().submit(ADD)).isEqualTo(2);
    assertThat(later.client().query(new GetTerms())).isEqualTo(TERMS);
    assertThatThrownBy(() -> later.client().query(new Transactions.Count("")))
        .hasMessageContaining("needs version 2");
  }

  @Test
  void aGuardHasASayOnlyWhenItsVersionIsActive() {
    Replica<Two> replica = log.start("n1", two());
    log.settle();
    Runnable addAfterRestore = () -> replica.machine()
        .apply(new Restored(InstanceId.FIRST, 0, 1_000), ByteBuffer.wrap(TWO.encode(ADD)));
    addAfterRestore.run();

    log.members("n1");
    log.announce("n1", "n1");
    log.settle();

    assertThatThrownBy(addAfterRestore::run).hasMessageContaining("may have cached");
    assertThat(replica.client().query(new Transactions.Count("")).prepared()).isZero();
  }

  @Test
  void aBlockWithoutAFieldIsRefused() {
    assertThatThrownBy(() -> ONE.addBlock(200, Leases.TYPES, Leases::new))
        .hasMessage("One has no field of the type Leases");
  }
}
