package io.synod.replication.feed;

import static io.synod.testkit.fake.LayerHarness.at;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static io.synod.testkit.fake.LayerHarness.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.Batch;
import io.synod.api.effect.AppliedValue.Event;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.LogPoint;
import io.synod.api.plugin.Settings;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogFeedTest {
  private static final String CLUSTER = "shop";

  private final LayerHarness node = new LayerHarness();
  private final FakeSnapshots snapshots = new FakeSnapshots();
  private final AppliedLog log = new AppliedLog(snapshots, 0);
  private final List<Runnable> barriers = new ArrayList<>();
  private final List<LogOutcome> answers = new ArrayList<>();
  private boolean leads;
  private final LogFeed feed =
      new LogFeed(node.context(Settings.DEFAULTS), log, () -> leads, barriers::add);

  /** Applies the next instance. Commands that begin with a minus are rejected. */
  private void apply(String... commands) {
    BitSet applied = new BitSet();
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < commands.length; i++) {
      if (!commands[i].startsWith("-")) {
        applied.set(i);
        events.add(new Event(i, bytes(commands[i] + "!")));
      }
    }
    long next = log.last().instance().number() + 1;
    log.delivered(new LogPoint(at(next), next));
    log.applied(1, Batch.encode(1, Stream.of(commands)
        .map(command -> LogEntry.command(1, 1, 1, bytes(command))).toList()), applied, events);
  }

  private void read(Position after, int maxBytes) {
    feed.read(CLUSTER, after, maxBytes, answers::add);
  }

  @Test
  void anIdleLogGivesUpItsValuesWhenItsMemoryShrinks() {
    apply("x".repeat(50_000));
    apply("x".repeat(50_000));
    snapshots.logSpace(200_000, Long.MAX_VALUE);
    log.shrink();
    assertThat(log.firstRecent()).isEqualTo(at(2));
    snapshots.logSpace(20_000, Long.MAX_VALUE);
    log.shrink();
    assertThat(log.firstRecent()).isEqualTo(at(3));
  }

  @Test
  void aPositionInsideAnInstanceContinuesWithTheNextCommandAndItsEvents() {
    apply("a", "-b", "c");
    apply("-d");
    apply("e");
    List<String> seen = new ArrayList<>();
    for (Position after = Position.START; seen.size() < 3; ) {
      read(after, 1);
      feed.endOfTurn();
      var page = (LogOutcome.Commands) answers.remove(0);
      assertThat(page.commands()).singleElement().satisfies(applied ->
          seen.add(text(applied.command()) + text(applied.events().get(0))));
      after = Position.parse(page.next().toString());
    }
    assertThat(seen).containsExactly("aa!", "cc!", "ee!");
  }

  @Test
  void aPositionThatTheWholeClusterHasNotReachedIsRefused() {
    apply("a");
    read(new Position(CLUSTER, at(9), 0, 9), 1);
    feed.endOfTurn();
    assertThat(answers).isEmpty();
    barriers.forEach(Runnable::run);
    node.advance(500);
    feed.endOfTurn();
    assertThat(answers).singleElement().isInstanceOf(LogOutcome.Refused.class);
  }

  @Test
  void aPositionThatOnlyThisReplicaHadNotReachedIsServed() {
    read(new Position(CLUSTER, at(1), 0, 1), 1);
    apply("a", "b");
    barriers.forEach(Runnable::run);
    feed.endOfTurn();
    assertThat(answers).singleElement().isInstanceOf(LogOutcome.Commands.class);
  }

  @Test
  void aFollowerAsksForDecisionsAtOnceAlsoWhileTheLogIsIdle() {
    for (int i = 0; i < 5; i++) {
      leads = i >= 3;
      read(Position.START, 1);
      read(Position.START, 1);
      node.advance(500);
    }
    assertThat(barriers).hasSize(3);
  }

  @Test
  void manyConsumersOfASmallCommandShareSeveralTurns() {
    for (int i = 0; i < 1_000; i++) {
      read(Position.START, 1);
    }
    apply("a");
    feed.endOfTurn();
    assertThat(answers).hasSizeBetween(1, 100);
    for (int turn = 0; turn < 100; turn++) {
      feed.endOfTurn();
    }
    assertThat(answers).hasSize(1_000);
  }
}
