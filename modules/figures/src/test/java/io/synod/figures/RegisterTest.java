package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.figures.RegisterProperties.Event;
import io.synod.figures.RegisterProperties.Status;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The registers of the figures, each for all message orders in a small configuration. */
class RegisterTest {
  /** One process that uses the register. */
  record Client(Register register, Consumer<Object> judge) implements Receiver {
    void read(int k) {
      read(k, commit -> {});
    }

    private void read(int k, Consumer<Boolean> then) {
      judge.accept(new Event(false, k, null, Status.INVOKED));
      register.read(k, (commit, v) -> {
        judge.accept(new Event(false, k, v, commit ? Status.COMMITTED : Status.ABORTED));
        then.accept(commit);
      });
    }

    /** Writes v, whatever the register holds. */
    void readAndWrite(int k, Object v) {
      read(k, committed -> {
        if (committed) {
          judge.accept(new Event(true, k, v, Status.INVOKED));
          register.write(k, v, (commit, same) -> judge.accept(
              new Event(true, k, v, commit ? Status.COMMITTED : Status.ABORTED)));
        }
      });
    }

    @Override
    public void receive(int from, Object message) {
      register.receive(from, message);
    }
  }


  private static Explorer explorer(int n, Function<Channels, Register> figure) {
    return new Explorer(n, (channels, judge) -> new Client(figure.apply(channels), judge))
        .answers(Answers.Ack.class, Answers.Nack.class, Figure20FastRegister.AckWrite.class);
  }

  private static Explorer writerAndReader(Explorer explorer) {
    return explorer
        .<Client>call(1, "write(1, a)", client -> client.readAndWrite(1, "a"))
        .<Client>call(2, "read(2)", client -> client.read(2));
  }

  private static Explorer writers(Explorer explorer) {
    return explorer
        .<Client>call(1, "write(1, a)", client -> client.readAndWrite(1, "a"))
        .<Client>call(2, "write(2, b)", client -> client.readAndWrite(2, "b"));
  }

  /** Visits all states. */
  private static void all(Explorer explorer) {
    assertThat(explorer.explore(new RegisterProperties())).isGreaterThan(1_000);
  }

  @Test
  void figure5KeepsTheProperties() {
    all(writerAndReader(explorer(3, Figure05Register::new)));
  }

  @Tag("exhaustive")
  @Test
  void figure5KeepsThePropertiesWithTwoWriters() {
    all(writers(explorer(3, Figure05Register::new)));
  }

  private static void recover(Client client) {
    ((Figure12RegisterWithStableStorage) client.register()).recover();
  }

  @Test
  void figure12KeepsThePropertiesWhenAProcessRecovers() {
    all(writerAndReader(explorer(3, Figure12RegisterWithStableStorage::new))
        .call(2, "recover", RegisterTest::recover));
  }

  /** Lines 24 and 31 are left out. */
  private static final class Forgetful extends Figure12RegisterWithStableStorage {
    Forgetful(Channels channels) {
      super(channels);
    }

    @Override
    void store() {}
  }

  @Test
  void figure12NeedsItsStableStorage() {
    Explorer explorer = writerAndReader(explorer(3, Forgetful::new))
        .call(3, "recover", RegisterTest::recover);
    assertThatThrownBy(() -> all(explorer)).hasMessageContaining("write-commit");
  }

  /** Four processes, of which the last may crash and come back. */
  private static Explorer diskless() {
    return writerAndReader(
        explorer(4, channels -> new Figure15RegisterWithoutStableStorage(channels, 1)))
        .<Client>call(4, "recover",
            client -> ((Figure15RegisterWithoutStableStorage) client.register()).recover());
  }

  /** The text says that it stops participating; lines 30 and 36 have it answer nack for ever. */
  @Test
  void inFigure15OperationsAbortBecauseOfARecoveredProcess() {
    assertThatThrownBy(() -> all(diskless())).hasMessageContaining("read-write-abort");
  }

  /** Two processes and so many disks. */
  private static Explorer diskPaxos(int disks) {
    return writerAndReader(new Explorer(2 + disks, (channels, judge) -> channels.self() <= 2
        ? new Client(new Figure18RegisterOnDisks(channels, disks), judge)
        : new Figure18RegisterOnDisks.Disk(channels))
        .answers(Figure18RegisterOnDisks.Blocks.class));
  }

  @Test
  void figure18KeepsThePropertiesWithOneDisk() {
    assertThat(diskPaxos(1).explore(new RegisterProperties())).isGreaterThan(100);
  }
}
