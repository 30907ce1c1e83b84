package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.Inject;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import com.google.inject.name.Named;
import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.model.Configuration;
import io.synod.api.node.NodeObserver;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bindings and observers of an application reach the replicas of a host. */
@Tag("slow")
class HostBindingsTest {
  private static final List<String> VARIANTS =
      List.of("multi-paxos", "unstable-processes", "vertical-paxos");

  private final HostBuilder builder = Synod.host().set("synod.node", "h1")
      .set("synod.members", "h1@localhost:9915").set("synod.transport", "local")
      .set("synod.storage", "memory").set("synod.host.timeout", "200ms")
      .machines(group -> new CountingMachine());

  /** The election of each replica that has started. */
  static final class Elections {
    final List<String> names = new CopyOnWriteArrayList<>();
  }

  static final class Noted extends ForwardingPlugin.Election {
    private final Elections elections;

    @Inject
    Noted(@Named(Plugins.CONFIGURED) Plugins.Election configured, Elections elections) {
      super(configured);
      this.elections = elections;
    }

    @Override
    public WeakLeaderElection create(
        NodeContext context, Function<Configuration, LeaderSupport> support) {
      elections.names.add(inner.name());
      return inner.create(context, support);
    }
  }

  private void useEachVariant() throws Exception {
    try (Host host = builder.start()) {
      for (String variant : VARIANTS) {
        host.create(GroupSpec.named(variant).variant(variant))
            .thenCompose(id -> host.replica(variant))
            .thenCompose(replica -> replica.orElseThrow().submit(new byte[1]))
            .toCompletableFuture().get(30, TimeUnit.SECONDS);
      }
    }
  }

  @Test
  void aSingletonIsBuiltOnceWhileADecoratorWrapsThePluginOfEachVariant() throws Exception {
    List<Elections> built = new CopyOnWriteArrayList<>();
    builder.bindings(new AbstractModule() {
      @Provides
      @Singleton
      Elections elections() {
        built.add(new Elections());
        return built.get(built.size() - 1);
      }

      @Provides
      Plugins.Election noted(@Named(Plugins.CONFIGURED) Plugins.Election inner, Elections all) {
        return new Noted(inner, all);
      }
    });
    useEachVariant();
    assertThat(built).hasSize(1);
    assertThat(built.get(0).names).containsExactly("omega", "omega", "unstable-processes", "omega");
  }

  @Test
  void aHostWhosePlacementReplicaHasFailedNamesTheCauseAndNoRepair() throws Exception {
    builder.bindings(new AbstractModule() {
      @Provides
      Plugins.Election broken(@Named(Plugins.CONFIGURED) Plugins.Election configured) {
        return new ForwardingPlugin.Election(configured) {
          @Override
          public WeakLeaderElection create(
              NodeContext context, Function<Configuration, LeaderSupport> support) {
            throw new NoClassDefFoundError("org/example/Missing");
          }
        };
      }
    });
    try (Host host = builder.start()) {
      await().untilAsserted(() -> assertThat(host.overview().toCompletableFuture().get().toString())
          .contains("placement service at h1 has stopped", "org/example/Missing")
          .doesNotContain("host-repair.md"));
    }
  }

  @Test
  void pluginsGetTheObjectsOfTheParentInjector() throws Exception {
    Elections own = new Elections();
    builder.parentInjector(Guice.createInjector(all -> all.bind(Elections.class).toInstance(own)))
        .bindings(binder -> binder.bind(Plugins.Election.class).to(Noted.class));
    useEachVariant();
    assertThat(own.names).containsExactly("omega", "omega", "unstable-processes", "omega");
  }

  @Test
  void observersGetTheCommandsOfEachGroup() throws Exception {
    List<String> measured = new CopyOnWriteArrayList<>();
    Function<String, NodeObserver> noting = name -> new NodeObserver() {
      @Override
      public void command(CommandTimes times) {
        measured.add(name);
      }
    };
    builder.observers(group -> noting.apply(group.name())).observer(noting.apply("all"));
    useEachVariant();
    assertThat(measured).containsAll(VARIANTS).filteredOn("all"::equals).hasSameSizeAs(VARIANTS);
  }
}
