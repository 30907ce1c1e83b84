package io.synod.abd;

import static io.synod.abd.World.N1;
import static io.synod.abd.World.N2;
import static io.synod.abd.World.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.message.AbdMessage;
import io.synod.api.plugin.Settings;
import org.junit.jupiter.api.Test;

/** Other settings and lost stores do not lead to reads that miss a write. */
class AbdMistakesTest {
  private static final Settings ONLY_N2 = Settings.DEFAULTS.with(AbdSettings.WRITER, "n2");

  private final World world = World.three();

  private void write() {
    world.node(N1).write("x", "a");
    world.run();
  }

  @Test
  void aNodeWithOtherSettingsGetsNoQuorumUntilTheyAreCorrected() {
    world.node(N2).restartNamingQuorums("all");
    world.node(N2).write("x", "b");
    world.run();
    assertThat(world.node(N2).said()).isEmpty();
    world.node(N2).restartNamingQuorums("majority");
    world.node(N2).write("x", "c");
    world.run();
    assertThat(world.node(N2).said()).containsExactly("wrote c");
  }

  @Test
  void aStoreWithValuesRefusesAnotherWriterAlsoAfterARewrite() {
    world.node(N2).restart(Settings.DEFAULTS.with(AbdSettings.CHECKPOINT_BYTES, 1L << 16));
    while (world.node(N2).dropped() == 0) {
      write();
    }
    assertThatThrownBy(() -> world.node(N2).restart(ONLY_N2))
        .hasMessageContaining("synod.abd.writer = ''");
  }

  @Test
  void anEmptiedNodeStopsAndFormsNoQuorum() {
    world.node(N3).crash();
    write();
    world.node(N1).crash();
    world.node(N3).start();
    world.node(N2).restartEmpty();
    world.node(N3).read("x");
    assertThatThrownBy(world::run).hasMessageContaining("n2 has lost its store");
    world.deliver(sent -> sent.message() instanceof AbdMessage || sent.to().equals(N3));
    assertThat(world.node(N3).said()).isEmpty();
  }

  @Test
  void aNodeThatWronglyTakesItselfForTheOnlyWriterLosesNoWrite() {
    world.node(N2).crash();
    write();
    write();
    world.node(N2).restart(ONLY_N2);
    world.run();
    world.node(N2).write("x", "b");
    world.run();
    world.node(N3).read("x");
    world.run();
    assertThat(world.node(N3).said()).containsExactly("read b");
  }
}
