package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import io.synod.api.effect.Clock;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.election.omega.OmegaPlugin;
import io.synod.testkit.simulator.SimulatedCluster;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.Variants;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plugins with {@code @Inject} in the simulator and in the contract suites. */
@Tag("simulation")
class InjectedPluginsTest {
  interface Names extends Consumer<String> {}

  @Singleton
  static final class Created {
    int count;

    @Inject
    Created() {}
  }

  /** Needs no binding. */
  static class Own implements Plugins.Election {
    static final Setting<Integer> STEP = Setting.integer("own.step", 1, 1, 9, "a step");

    @Inject Created created;
    @Inject @Named("omega") Plugins.Election inner;

    @Override
    public String name() {
      return "own";
    }

    @Override
    public List<Setting<?>> settings() {
      return List.of(STEP);
    }

    @Override
    public WeakLeaderElection create(
        NodeContext context, Function<Configuration, LeaderSupport> support) {
      created.count += context.settings().get(STEP);
      return inner.create(context, support);
    }
  }

  static final class Unbound extends Own {
    @Inject Names names;
  }

  static final class Telling extends ForwardingPlugin.Election {
    private final Names names;

    @Inject
    Telling(@Named(Plugins.CONFIGURED) Plugins.Election inner, Names names) {
      super(inner);
      this.names = names;
    }

    @Override
    public WeakLeaderElection create(
        NodeContext context, Function<Configuration, LeaderSupport> support) {
      names.accept(inner.name());
      return inner.create(context, support);
    }
  }

  private static final class Nothing implements StateMachine {
    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      return new byte[0];
    }

    @Override
    public byte[] query(ByteBuffer query) {
      return new byte[0];
    }

    @Override
    public SnapshotContent snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}
  }

  private final List<String> told = new ArrayList<>();
  private final Module telling = binder -> {
    binder.bind(Names.class).toInstance(told::add);
    binder.bind(Plugins.Election.class).to(Telling.class);
  };

  private static SimulatedCluster<Nothing> cluster() {
    return SimulatedCluster.of(Nothing::new).commands(random -> new byte[1]).nodes(3)
        .faults(Set.of()).seconds(0.1).seeds(1, 1).checkOtherJvms(false);
  }

  @Test
  void aSimulatedDecoratorGetsTheElectionOfTheVariant() {
    cluster().variant("multi-paxos+plain").bindings(telling).check();
    cluster().set("synod.election", "quorum-connected").bindings(telling).check();

    assertThat(told).containsOnly("plain", "quorum-connected");
  }

  @Test
  void aSimulatedPluginHasItsKeysAndTheSingletonsOfTheParent() {
    Injector application = Guice.createInjector();

    cluster().plugin(new Own()).set("synod.election", "own").set("own.step", 2)
        .parentInjector(application).check();

    assertThat(application.getInstance(Created.class).count).isEqualTo(3 * 2);
  }

  @Test
  void theSimulatorRefusesABindingWithoutEffect() {
    assertThatThrownBy(() -> cluster().bindings(binder -> binder.bind(Clock.class)).check())
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("would have no effect");
  }

  @Test
  void aSimulationInjectsWhatNeedsNoBindingAndNamesTheRest() {
    Own own = new Own();
    Simulation.of(electing(own)).nodes(3).faults(Set.of()).seconds(0.1).run();

    assertThat(own.created.count).isEqualTo(3);
    assertThatThrownBy(() -> Simulation.of(electing(new Unbound())))
        .hasMessageContainingAll("synod.election = own", "SimulatedCluster.bindings", "Names");
  }

  private static Variant electing(Plugins.Election election) {
    Variant v = new Variants().multiPaxos();
    return new Variant(v.name(), v.passive(), v.register(), v.consensus(), election, v.broadcast(),
        v.quorum(), v.reconfig(), v.otherQuorums(), v.settings());
  }

  @Test
  void aSuiteInjectsItsPlugin() {
    Own own = (Own) suiteOf(new Own()).tested();

    assertThat(own.inner).isInstanceOf(OmegaPlugin.class);
  }

  @Test
  void aSuiteKeepsWhatATestHasSetByHand() {
    Own own = new Own();
    Created mine = new Created();
    own.created = mine;

    suiteOf(own).tested();

    assertThat(own.created).isSameAs(mine);
  }

  @Test
  void aSuiteMakesADecoratorOfTheDefaultPlugin() {
    ElectionContract suite = new ElectionContract() {
      @Override
      protected Module pluginBindings() {
        return telling;
      }

      @Override
      protected Plugins.Election plugin() {
        return injectedInstance(Telling.class);
      }
    };

    assertThat(suite.tested()).isInstanceOf(Telling.class);
    assertThat(suite.tested().name()).isEqualTo("omega");
  }

  private static ElectionContract suiteOf(Plugins.Election plugin) {
    return new ElectionContract() {
      @Override
      protected Plugins.Election plugin() {
        return plugin;
      }
    };
  }
}
