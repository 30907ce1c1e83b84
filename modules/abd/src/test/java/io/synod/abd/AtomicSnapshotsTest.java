package io.synod.abd;

import static io.synod.abd.World.N1;
import static io.synod.abd.World.N2;
import static io.synod.abd.World.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.abd.World.Sent;
import io.synod.api.abd.Tag;
import io.synod.api.message.AbdMessage.Read;
import io.synod.api.message.AbdMessage.ReadAck;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** n1 takes snapshots, and n2 writes with the help of n3. */
class AtomicSnapshotsTest {
  private World world = World.three();

  private static Predicate<Sent> without(NodeId node) {
    return sent -> !sent.from().equals(node) && !sent.to().equals(node);
  }

  private static boolean isHelp(Sent sent) {
    return sent.message() instanceof Write write && write.name().startsWith(HelpRegister.PREFIX);
  }

  private void write(String name, String value) {
    world.node(N2).write(name, value);
    world.deliver(without(N1));
  }

  /** Completes the reads of these registers that n1 has begun, through n3. */
  private void collect(String... names) {
    List<Sent> reads = world.network().stream().filter(without(N2)).filter(sent ->
        sent.message() instanceof Read read && List.of(names).contains(read.name())).toList();
    reads.forEach(world::deliver);
    world.deliver(without(N2).and(sent -> !(sent.message() instanceof Read) && !isHelp(sent)));
  }

  /** Disturbs a snapshot of n1, whose question is then under way. */
  private void disturb(String value) {
    world.node(N1).snapshot("x", "y");
    collect("x", "y");
    write("x", value);
    collect("x", "y");
  }

  private List<String> snapshots() {
    return world.node(N1).said();
  }

  @Test
  void aSnapshotHasTheNamedRegistersThatWereWritten() {
    write("x", "a");
    write("y", "");
    write("other", "c");
    world.node(N1).snapshot();
    world.node(N1).snapshot("y", "x", "never", "x");
    world.run();
    assertThat(snapshots()).containsExactly("{}", "{x=a, y=}");
  }

  @Test
  void anUndisturbedSnapshotWritesNothing() {
    write("x", "a");
    world.run();
    int records = world.node(N1).disk().size();
    world.node(N1).snapshot("x", "y");
    world.run();
    assertThat(world.node(N1).disk()).hasSize(records);
  }

  @Test
  void aValueThatComesBackCountsAsAChange() {
    world.node(N1).snapshot("x", "y");
    for (int round = 0; round < 2; round++) {
      for (String name : List.of("x", "y")) {
        write(name, "on");
        collect(name);
        write(name, "off");
      }
    }
    world.run();
    assertThat(snapshots()).containsExactly("{x=off, y=off}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n2"})
  void aSnapshotEndsUnderConstantWritesOfANodeThatItCannotReach(String writer) {
    world = new World(3, Settings.DEFAULTS.with(AbdSettings.WRITER, writer));
    disturb("a");
    world.network().removeIf(AtomicSnapshotsTest::isHelp);
    for (int round = 0; round < 6; round++) {
      write("x", "a");
      collect("x", "y");
      world.deliver(without(N2).and(AtomicSnapshotsTest::isHelp));
    }
    assertThat(snapshots()).containsExactly("{x=a}");
  }

  @Test
  void aReaderThatCrashedBlocksNoWriter() {
    disturb("a");
    world.deliver(AtomicSnapshotsTest::isHelp);
    world.node(N1).crash();
    world.node(N2).restart(Settings.DEFAULTS);
    write("x", "b");
    assertThat(world.node(N2).said()).endsWith("wrote b");
  }

  @Test
  void aWriteOfAnotherRegisterDoesNotHelp() {
    disturb("a");
    world.deliver(AtomicSnapshotsTest::isHelp);
    write("other", "b");
    assertThat(world.node(N2).statistics().reads()).isZero();
  }

  @Test
  void writesOfTheSingleWriterKeepTheirOrderWhileItHelps() {
    world = new World(3, Settings.DEFAULTS.with(AbdSettings.WRITER, "n2"));
    disturb("a");
    world.deliver(AtomicSnapshotsTest::isHelp);
    world.node(N2).write("x", "b");
    write("x", "c");
    world.node(N3).read("x");
    world.run();
    assertThat(world.node(N3).said()).containsExactly("read c");
  }

  @Test
  void anAnswerFromBeforeARestartIsNotUsed() {
    disturb("old");
    world.deliver(AtomicSnapshotsTest::isHelp);
    write("x", "newer");
    world.node(N1).restart(Settings.DEFAULTS);
    disturb("newest");
    world.run();
    assertThat(snapshots()).containsExactly("{x=newest}");
  }

  @Test
  void aLaterSnapshotDoesNotShareAnEarlierQuestion() {
    disturb("old");
    world.deliver(AtomicSnapshotsTest::isHelp);
    write("x", "newer");
    disturb("newest");
    world.run();
    assertThat(snapshots()).containsExactly("{x=old}", "{x=newest}");
  }

  @Test
  void aCrashedWriteThatASnapshotShowedStays() {
    world.node(N1).write("x", "a");
    world.deliver(sent -> sent.message() instanceof Read || sent.message() instanceof ReadAck);
    world.network().clear();
    world.node(N1).restart(Settings.DEFAULTS);
    world.node(N1).snapshot("x", "y");
    world.deliver(without(N2));
    world.node(N2).snapshot("x", "y");
    world.deliver(without(N1));
    assertThat(world.node(N2).said()).isEqualTo(snapshots()).containsExactly("{x=a}");
  }

  @Test
  void tooLargeValuesAreRefusedWithAndWithoutHelp() {
    world = new World(3, Settings.DEFAULTS.with(AbdSettings.MAX_VALUE, 40L));
    write("y", "b".repeat(11));
    disturb("a".repeat(12));
    world.node(N1).snapshot("x", "y");
    world.run();
    assertThat(snapshots()).hasSize(2).allMatch(said -> said.contains("synod.abd.max-value = 40"));
    disturb("a".repeat(11));
    world.run();
    assertThat(snapshots().get(2)).startsWith("{x=a");
  }

  @Test
  void helpTakesNoNameThatAProgramMayUse() {
    for (String name : List.of("\0snapshot/n1", "snapshot".repeat(64))) {
      write(name, "mine");
      disturb("a");
      world.run();
      world.node(N1).restart(Settings.DEFAULTS);
      world.node(N1).read(name);
      world.run();
      assertThat(snapshots()).endsWith("{x=a}", "read mine");
    }
  }

  @Test
  void aRepeatedQuestionBringsNoCopyOfAnAnswerThatIsUnderWay() {
    write("y", "b".repeat(5_000));
    world.run();
    disturb("a");
    Sent question = world.network().stream().filter(without(N3))
        .filter(AtomicSnapshotsTest::isHelp).findFirst().orElseThrow();
    world.deliver(question);
    write("x", "b");
    world.crawl();
    world.deliver(question);
    assertThat(world.large(N2, N1)).filteredOn(AtomicSnapshotsTest::isHelp).hasSize(1);
  }

  @Test
  void aWriteEndsBesideConstantWritesOfAReleaseThatDoesNotHelp() {
    disturb("a");
    world.node(N1).write("y", "b");
    for (int round = 0; round < 12; round++) {
      world.network().removeIf(AtomicSnapshotsTest::isHelp);
      write("x", "a");
      collect("x", "y");
    }
    assertThat(world.node(N1).said()).containsExactly("wrote b");
    world.run();
    assertThat(snapshots()).endsWith("{x=a, y=b}");
  }

  @Test
  void aCollectKeepsOnlyOneValueBeyondTheLimit() {
    ReadAck copy = new ReadAck(1, new Tag(1, N1), new byte[10], Tag.NONE);
    List<String> kept = new ArrayList<>();
    new DoubleCollect((name, then) -> then.accept(copy), List.of("a", "b", "c"), 10, () -> true,
        values -> kept.addAll(values.keySet())).start();
    assertThat(kept).containsExactly("a", "b");
  }

  @Test
  void invalidNamesAreRefused() {
    World.Node node = world.node(N1);
    assertThatIllegalArgumentException().isThrownBy(() -> node.snapshot("x", ""));
    assertThatIllegalArgumentException().isThrownBy(() -> node.snapshot("\ud800"));
    assertThatIllegalArgumentException().isThrownBy(() -> node.snapshot(
        IntStream.range(0, 1025).mapToObj(i -> "r" + i).toArray(String[]::new)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node.write(HelpRegister.PREFIX + "n1", "a"))
        .withMessageContaining("1 to 512 characters");
  }
}
