package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.Change;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever makes a leader hand over, it chooses a member that is fit. */
@Tag("simulation")
class SuccessorsTest {
  private static void run(double seconds, Consumer<Story> plot) {
    Story story = new Story(plot.andThen(Story::n1Leads));
    SimulationReport report = Simulation.of(new Variants().named("multi-paxos")).nodes(5)
        .seconds(seconds).faults(Set.of()).load(2, 200).script(story, false).run();
    assertThat(report.firstViolation()).as(report.toString()).isEmpty();
    assertThat(story.open).as("events that did not happen").isZero();
  }

  /** The first member after n1 that leads. A wrong one would pass the leadership on. */
  private static void nextLeaderIs(Story story, double from, int expected) {
    Supplier<IntStream> leading = () -> IntStream.of(2, 3, 4, 5)
        .filter(i -> story.node(i).up() && story.node(i).trusts(story.node(i).id()));
    story.when(from, () -> leading.get().findAny().isPresent(),
        () -> assertThat(leading.get()).containsExactly(expected));
  }

  private static void makeN2AndN3Unfit(Story story) {
    story.at(6, story.node(2).disk()::fillToReserve);
    for (int second = 3; second < 8; second++) {
      story.at(second, story.node(3)::crash);
      story.at(second + 0.3, story.node(3)::start);
    }
  }

  @Test
  void aLeaderThatClosesAvoidsAFullDiskAndACrashLoop() {
    run(10, story -> {
      makeN2AndN3Unfit(story);
      story.at(8, () -> story.node(1).event(story.node(1).core().leadership()::leave));
      story.at(8.5, story.node(1)::crash);
      nextLeaderIs(story, 8, 4);
    });
  }

  @Test
  void aLeaderThatIsRemovedAvoidsThem() {
    run(10, story -> {
      makeN2AndN3Unfit(story);
      story.change(8, 4, new Change.Remove(story.node(1).id()));
      nextLeaderIs(story, 8, 4);
    });
  }

  @Test
  void aLeaderWithAFullDiskAvoidsThem() {
    run(10, story -> {
      makeN2AndN3Unfit(story);
      story.at(8, story.node(1).disk()::fillToReserve);
      nextLeaderIs(story, 8, 4);
    });
  }

  @Test
  void aLeaderStaysIfAllDisksAreFull() {
    run(8, story -> {
      IntStream.of(2, 3, 4, 5).forEach(i -> story.at(2, story.node(i).disk()::fillToReserve));
      story.at(3, story.node(1).disk()::fillToReserve);
      IntStream.of(4, 5, 6, 7)
          .forEach(second -> story.at(second, () -> assertThat(story.node(1).leading()).isTrue()));
    });
  }

  @Test
  void theStatusCountsAFullDiskAsAFailure() {
    run(4, story -> {
      story.at(2, story.node(2).disk()::fillToReserve);
      story.at(3, () -> assertThat(story.node(1).process().membershipStatus().tolerance())
          .hasValueSatisfying(tolerance -> assertThat(tolerance.tolerates()).isOne()));
    });
  }
}
