package io.synod.abd;

import static io.synod.abd.World.N1;
import static io.synod.abd.World.N2;
import static io.synod.abd.World.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.abd.World.Sent;
import io.synod.api.abd.AbdStatistics;
import io.synod.api.abd.NotTheWriterException;
import io.synod.api.abd.Tag;
import io.synod.api.message.AbdMessage;
import io.synod.api.message.AbdMessage.Complete;
import io.synod.api.message.AbdMessage.Read;
import io.synod.api.message.AbdMessage.ReadAck;
import io.synod.api.message.AbdMessage.Write;
import io.synod.api.message.AbdMessage.WriteAck;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.RegisterCopy;
import io.synod.quorum.ExplicitPlugin;
import io.synod.quorum.FlexiblePlugin;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** One test for each property; the test delivers the messages. */
class AbdReplicaTest {
  private static final long RESEND = 200_000_000;

  private World world = World.three();

  private static Settings with(String writer, String completion) {
    return Settings.DEFAULTS.with(AbdSettings.WRITER, writer)
        .with(AbdSettings.COMPLETION, completion);
  }

  /** Only n1 has the value: its messages are lost, and it has crashed. */
  private void writtenAtOneOnly() {
    world.node(N1).write("x", "new");
    world.deliver(sent -> !(sent.message() instanceof Write));
    world.network().clear();
    world.node(N1).crash();
    world.node(N1).start();
  }

  @Test
  void aWrittenValueIsReadByAllNodes() {
    world.node(N1).read("x");
    world.node(N2).write("x", "a");
    world.run();
    world.node(N3).read("x");
    world.node(N1).read("y");
    world.run();

    assertThat(world.node(N2).said()).containsExactly("wrote a");
    assertThat(world.node(N3).said()).containsExactly("read a");
    assertThat(world.node(N1).said()).containsExactly("read nothing", "read nothing");
  }

  @Test
  void bothSidesNameASettingThatDiffersOnce() {
    world.advance(3 * RESEND);
    world.run();
    assertThat(world.node(N1).logged()).isEmpty();
    world.node(N2).restart(with("n2", "announced"));
    for (int round = 0; round < 10; round++) {
      world.advance(3 * RESEND);
      world.run();
    }
    assertThat(world.node(N1).logged()).singleElement().asString()
        .contains("synod.abd.writer is '' at n1 and 'n2' at n2");
    assertThat(world.node(N2).logged()).hasSize(2);
  }

  @Test
  void aLargeValueCrossesASlowLinkOnceToANodeThatHasJustStarted() {
    world.advance(5 * RESEND);
    world.run();
    world.node(N2).restart(Settings.DEFAULTS);
    world.node(N1).write("x", "a".repeat(5_000));
    world.crawl();
    assertThat(world.large(N1, N2)).hasSize(1);
  }

  @Test
  void aLargeValueIsReadOnceOverASlowLinkAfterARestart() {
    world.node(N1).write("x", "a".repeat(5_000));
    world.run();
    world.node(N2).restart(Settings.DEFAULTS);
    world.node(N2).read("x");
    world.crawl();
    assertThat(world.large(N3, N2)).hasSize(1);
  }

  @Test
  void oneOfThreeNodesMayFail() {
    world.node(N3).crash();
    world.node(N1).write("x", "a");
    world.node(N2).read("x");
    world.run();
    world.node(N2).read("x");
    world.run();

    assertThat(world.node(N1).said()).containsExactly("wrote a");
    assertThat(world.node(N2).said()).last().isEqualTo("read a");
  }

  @Test
  void theHighestPossibleTagIsRejected() {
    Tag last = new Tag(Tag.MAX_SEQUENCE, N2);
    world.network().add(new Sent(N2, N1, new Write(1, "x", last, new byte[] {9})));
    world.network().add(new Sent(N2, N1, new Complete(Map.of("x", last))));
    world.run();
    world.node(N1).write("x", "a");
    world.node(N3).read("x");
    world.run();
    world.node(N3).read("x");
    world.run();

    assertThat(world.node(N1).said()).containsExactly("wrote a");
    assertThat(world.node(N3).said()).last().isEqualTo("read a");
  }

  @Test
  void aMinorityAnswersNoRequest() {
    world.node(N2).crash();
    world.node(N3).crash();
    world.node(N1).write("x", "a");
    world.node(N1).read("x");
    world.run();

    assertThat(world.node(N1).said()).isEmpty();
  }

  /** The write-back: without it the second read would give an older value than the first. */
  @Test
  void aReadWritesItsValueToAQuorumFirst() {
    writtenAtOneOnly();
    world.node(N2).read("x");
    world.deliver(s -> !s.to().equals(N3) && !s.from().equals(N3)
        && !(s.message() instanceof Write));
    assertThat(world.node(N2).said()).as("not propagated yet").isEmpty();

    world.network().removeIf(s -> s.to().equals(N3));
    world.run();
    assertThat(world.node(N2).said()).containsExactly("read new");
    world.node(N1).crash();
    world.node(N3).read("x");
    world.run();
    assertThat(world.node(N3).said()).containsExactly("read new");
  }

  @Test
  void aValueReturnedByAWriteQuorumIsNotWrittenAgain() {
    world = new World(3, with("", "agreed"));
    world.node(N1).write("x", "a");
    world.run();
    world.node(N2).read("x");
    world.run();

    assertThat(world.node(N2).statistics()).isEqualTo(new AbdStatistics(1, 0, 0, 1, 0));
  }

  /** The answer of a node that knows of the completion contains the tag. */
  @Test
  void aValueKnownToBeCompleteIsNotWrittenAgain() {
    world.node(N1).write("x", "a");
    world.deliver(s -> !s.to().equals(N3));
    world.network().clear();
    assertThat(world.node(N1).said()).containsExactly("wrote a");

    world.node(N3).read("x");
    world.deliver(s -> !s.to().equals(N1) && !s.from().equals(N1));
    assertThat(world.node(N3).said()).containsExactly("read a");
    assertThat(world.node(N3).statistics()).isEqualTo(new AbdStatistics(1, 0, 0, 0, 1));
  }

  @Test
  void aCompleteWriteIsAnnouncedOnce() {
    world.node(N1).write("x", "a");
    world.deliver(s -> !(s.message() instanceof Complete));
    assertThat(world.network()).hasSize(2)
        .allMatch(s -> s.message() instanceof Complete && s.from().equals(N1));
    world.run();
    world.node(N2).read("x");
    world.deliver(s -> !(s.message() instanceof Complete));
    assertThat(world.network()).isEmpty();
  }

  @Test
  void withoutTheOptimisationEveryReadPropagates() {
    world = new World(3, with("", "off"));
    world.node(N1).write("x", "a");
    world.run();
    world.node(N2).read("x");
    world.run();

    assertThat(world.node(N2).statistics()).isEqualTo(new AbdStatistics(1, 0, 1, 0, 0));
  }

  @Test
  void anAnswerWaitsForTheDisk() {
    world.node(N2).forces(false);
    world.node(N1).write("x", "a");
    world.deliver(s -> !s.to().equals(N3) && !s.from().equals(N3));
    world.node(N3).read("x");
    world.deliver(s -> s.from().equals(N3) && s.to().equals(N2));
    assertThat(world.network()).as("neither ack has left")
        .noneMatch(s -> s.from().equals(N2));

    world.node(N2).forces(true);
    assertThat(world.network()).extracting(Sent::message)
        .anyMatch(WriteAck.class::isInstance).anyMatch(ReadAck.class::isInstance);
  }

  @Test
  void aRestartedReplicaRemembers() {
    world.node(N3).crash();
    world.node(N1).write("x", "a");
    world.run();
    world.node(N2).crash();
    world.node(N2).start();
    world.node(N1).crash();
    world.node(N3).start();
    world.node(N3).read("x");
    world.run();

    assertThat(world.node(N3).said()).containsExactly("read a");
  }

  @Test
  void aWriterStoresItsValueBeforeItSendsIt() {
    world.node(N1).forces(false);
    world.node(N1).write("x", "a");
    world.deliver(s -> !(s.message() instanceof Write));
    assertThat(world.network()).noneMatch(s -> s.message() instanceof Write);

    world.node(N1).forces(true);
    assertThat(world.network()).hasSize(2).allMatch(s -> s.message() instanceof Write);
  }

  @Test
  void aRestartedWriterUsesNewTags() {
    writtenAtOneOnly();
    world.node(N1).write("x", "newer");
    world.run();

    assertThat(world.node(N1).disk()).filteredOn(RegisterCopy.class::isInstance)
        .extracting(r -> ((RegisterCopy) r).tag())
        .containsExactly(new Tag(1, N1), new Tag(2, N1));
  }

  @Test
  void concurrentWritesOfANodeHaveDifferentTags() {
    world.node(N1).write("x", "a");
    world.node(N1).write("x", "b");
    world.run();

    assertThat(world.node(N2).disk()).filteredOn(RegisterCopy.class::isInstance)
        .extracting(r -> ((RegisterCopy) r).tag()).doesNotHaveDuplicates()
        .contains(new Tag(2, N1));
  }

  @Test
  void concurrentWritersAreOrderedByTheirNames() {
    world.node(N2).write("x", "second");
    world.node(N1).write("x", "first");
    world.deliver(s -> !(s.message() instanceof Write));
    world.run();
    world.node(N3).read("x");
    world.run();

    assertThat(world.node(N3).said()).containsExactly("read second");
  }

  @Test
  void anAnswerToARequestFromBeforeARestartIsIgnored() {
    world.node(N1).read("x");
    List<Sent> questions = List.copyOf(world.network());
    world.network().clear();
    world.node(N1).crash();
    questions.forEach(world::deliver);
    List<Sent> late = List.copyOf(world.network());
    world.network().clear();
    world.node(N1).start();
    world.node(N2).write("x", "a");
    world.deliver(s -> !s.to().equals(N1) && !s.from().equals(N1));
    world.network().clear();
    world.node(N1).read("x");
    late.forEach(world::deliver);

    assertThat(world.node(N1).said()).as("not the value of before").isEmpty();
    world.run();
    assertThat(world.node(N1).said()).containsExactly("read a");
  }

  @Test
  void theFirstRequestWaitsUntilTheStartIsOnDisk() {
    world.node(N1).crash();
    world.node(N1).forces(false);
    world.node(N1).start();
    world.node(N1).read("x");
    world.network().removeIf(sent -> !(sent.message() instanceof AbdMessage));
    assertThat(world.network()).isEmpty();

    world.node(N1).forces(true);
    assertThat(world.network()).hasSize(2).allMatch(s -> s.message() instanceof Read);
  }

  @Test
  void onlySilentReplicasAreAskedAgain() {
    world = new World(5, with("n1", "agreed"));
    world.advance(3 * RESEND); // the nodes compare their settings
    world.run();
    world.node(N1).write("x", "a");
    world.deliver(s -> s.to().equals(N2) || s.to().equals(N1));
    world.network().clear();
    world.advance(RESEND);

    assertThat(world.network()).extracting(Sent::to)
        .containsExactly(N3, NodeId.of("n4"), NodeId.of("n5"));
    world.run();
    assertThat(world.node(N1).said()).containsExactly("wrote a");
    world.advance(10 * RESEND);
    assertThat(world.network()).isEmpty();
  }

  @Test
  void aSingleWriterNeedsOneRoundTrip() {
    world = new World(3, with("n2", "announced"));
    world.node(N2).write("x", "a");
    assertThat(world.network()).hasSize(2).allMatch(s -> s.message() instanceof Write);
    world.run();
    world.node(N2).write("x", "b");
    world.run();
    world.node(N1).read("x");
    world.run();

    assertThat(world.node(N1).said()).containsExactly("read b");
  }

  @Test
  void withASingleWriterOtherNodesRefuseWrites() {
    world = new World(3, with("n2", "announced"));

    assertThatThrownBy(() -> world.node(N3).write("x", "a"))
        .isInstanceOf(NotTheWriterException.class)
        .hasMessage("register 'x' is written at n2 only (synod.abd.writer), but the write was"
            + " sent to n3; send it to n2");
    world.run();
    assertThat(world.node(N1).disk()).noneMatch(RegisterCopy.class::isInstance);
  }

  @Test
  void aJournalWithManyOldCopiesIsRewritten() {
    world = new World(
        3, Settings.DEFAULTS.with(AbdSettings.CHECKPOINT_BYTES, 1024L));
    world.node(N1).write("kept", "k");
    for (int i = 0; i < 200; i++) {
      world.node(N1).write("x", "value " + i);
      world.run();
    }
    assertThat(world.node(N2).dropped()).isGreaterThan(100);
    assertThat(world.node(N2).disk()).hasSizeLessThan(60);
    assertThat(world.node(N2).disk().get(0)).isInstanceOf(DurableRecord.AbdRewriteStart.class);

    world.node(N2).crash();
    world.node(N2).start();
    world.node(N1).crash();
    world.node(N2).read("x");
    world.node(N2).read("kept");
    world.run();
    assertThat(world.node(N2).said()).containsExactly("read value 199", "read k");
  }

  @Test
  void namesAndValuesAreLimited() {
    assertThatThrownBy(() -> world.node(N1).read(""))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("1 to 512");
    assertThatThrownBy(() -> world.node(N1).write("x".repeat(513), "a"))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("513");
    world = new World(3, Settings.DEFAULTS.with(AbdSettings.MAX_VALUE, 3L));
    assertThatThrownBy(() -> world.node(N1).write("x", "four"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("synod.abd.max-value = 3");
  }

  @Test
  void readOneWriteAllReadsLocally() {
    world = new World(3, Settings.DEFAULTS, new FlexiblePlugin(),
        Settings.DEFAULTS.with(FlexiblePlugin.READ, 1));
    world.node(N1).write("x", "a");
    world.run();
    world.node(N3).read("x");
    assertThat(world.node(N3).said()).as("without one answer from elsewhere")
        .containsExactly("read a");
  }

  @Test
  void quorumsThatDoNotIntersectAreRefused() {
    Settings disjoint = Settings.DEFAULTS
        .with(ExplicitPlugin.READS, "n1+n2").with(ExplicitPlugin.WRITES, "n1/n3");
    assertThatThrownBy(() -> new World(3, Settings.DEFAULTS, new ExplicitPlugin(), disjoint))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(
            "read quorum [n1, n2] has no acceptor in common with write quorum [n3]");
  }
}
