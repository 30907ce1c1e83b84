package io.synod.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import io.synod.replication.log.LogEntry;
import io.synod.testkit.fake.LayerHarness;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardedDeletionsTest {
  @Test
  void aDeletionTakesOnlyTheEarlierCommandsOfItsSessionWithIt() {
    StateMachine machine = new ForwardingStateMachine() {
      @Override
      protected StateMachine inner() {
        throw new AssertionError();
      }

      @Override
      public boolean freesSpace(byte[] command) {
        return command.length == 0;
      }
    };
    ForwardedDeletions deletions = new ForwardedDeletions(
        Machines.side(new LayerHarness().context(Settings.DEFAULTS), machine));
    List<byte[]> entries = List.of(
        LogEntry.command(1, 1, 0, new byte[1]), LogEntry.command(2, 1, 0, new byte[1]),
        LogEntry.command(1, 2, 0, new byte[0]), LogEntry.command(1, 3, 0, new byte[1]));
    deletions.findIn(entries, () -> {});
    assertThat(entries).map(deletions::need).containsExactly(true, false, true, false);
  }
}
