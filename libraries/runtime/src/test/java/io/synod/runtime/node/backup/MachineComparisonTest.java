package io.synod.runtime.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.runtime.CountingMachine;
import io.synod.runtime.node.io.HiddenMethods;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which state machine may read the store of which. */
class MachineComparisonTest {
  private static final Path STORE = Path.of("store");

  private static class Logged extends CountingMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return super.apply(context, command.asReadOnlyBuffer());
    }
  }

  private static final class Audited extends CountingMachine {
    @Override
    public byte[] query(ByteBuffer query) {
      return super.query(query.asReadOnlyBuffer());
    }
  }

  private static final class Renamed extends CountingMachine {}

  private static StateMachine decorated(StateMachine machine) {
    return new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        return machine;
      }
    };
  }

  /** A decorator in whose fields no state machine is found. */
  private static final class Opaque extends ForwardingStateMachine {
    @Override
    protected StateMachine inner() {
      return new CountingMachine();
    }
  }

  private static Optional<String> check(StateMachine reader, StateMachine writer)
      throws StorageException {
    return new MachineComparison(reader, "").check(new HiddenMethods(writer).innermost(), STORE);
  }

  @Test
  void relatedClassesReadEachOtherWithAWarning() throws StorageException {
    List<StateMachine> family =
        List.of(new CountingMachine(), new Logged(), new Audited(), new Logged() {});
    for (StateMachine reader : family) {
      for (StateMachine writer : family.stream().filter(one -> one != reader).toList()) {
        assertThat(check(reader, writer).orElseThrow()).contains(
            reader.getClass().getName(), "synod.recover.written-by=" + writer.getClass().getName());
        assertThat(check(decorated(reader), decorated(writer))).isEqualTo(check(reader, writer));
      }
    }
  }

  @Test
  void theSameClassAndAFormerNameCauseNoWarning() throws StorageException {
    assertThat(check(new Logged(), decorated(new Logged()))).isEmpty();
    assertThat(new MachineComparison(new Audited(), "com.example.Gone, " + Logged.class.getName())
        .check(Logged.class.getName(), STORE)).isEmpty();
  }

  @Test
  void aSubclassThatAddsOnlyANameNeedsTheKeyLikeAnyRenamedClass() throws StorageException {
    assertThatThrownBy(() -> check(new Renamed(), new CountingMachine()))
        .hasMessageContaining("if it was only renamed");
    assertThat(check(new CountingMachine(), new Renamed())).isPresent();
  }

  @Test
  void theBaseOfAllDecoratorsRelatesNoClasses() {
    assertThatThrownBy(() -> check(new Opaque(), decorated(null)))
        .isInstanceOf(StorageException.class).hasMessageContaining("nothing was written");
  }

  @Test
  void oneUnrelatedOrMissingClassAmongTheWritersIsRefused() {
    for (String other : List.of(Opaque.class.getName(), "com.example.Gone")) {
      String written = Logged.class.getName() + "," + other;
      assertThatThrownBy(() -> new MachineComparison(new Audited(), "").check(written, STORE))
          .isInstanceOf(StorageException.class).hasMessageContaining("written-by=" + written);
    }
  }
}
