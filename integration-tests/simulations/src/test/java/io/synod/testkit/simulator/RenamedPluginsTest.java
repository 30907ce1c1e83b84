package io.synod.testkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.Seat;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.reconfig.rules.Suspension;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shipped plugin that is wrapped under another name behaves as it does under its own. */
@Tag("simulation")
class RenamedPluginsTest {
  private static final String OWN = "own-";
  private static final int MIXTURES = 400;

  @TempDir
  private Path directory;
  private final List<Plugin> shipped = new Variants().plugins();
  private final Catalog catalog = Catalog.of(
      shipped.stream().flatMap(plugin -> Stream.of(plugin, renamed(plugin))).toList(), List.of());

  RenamedPluginsTest() throws InvalidConfigurationException {}

  private static Plugin renamed(Plugin inner) {
    Class<?>[] slot = Stream.of(Plugins.class.getClasses()).filter(type -> type.isInstance(inner))
        .toArray(Class<?>[]::new);
    return (Plugin) Proxy.newProxyInstance(Plugin.class.getClassLoader(), slot,
        (proxy, method, arguments) -> {
          try {
            Object result = method.invoke(inner, arguments);
            return Set.of("name", "spec").contains(method.getName()) ? OWN + result : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  @Test
  void mixturesAreRefusedExplainedAndRepairedAlike() throws Exception {
    Set<String> ran = new TreeSet<>();
    Random random = new Random(1);
    for (int seed = 1; seed <= MIXTURES; seed++) {
      Mixture drawn = Mixture.drawn(random);
      for (Mixture mixture : seed % 10 == 0 ? List.of(drawn, drawn.inSites()) : List.of(drawn)) {
        Mixture renamed = mixture.renamed(OWN);
        assertThat(explained(renamed)).as("%s", mixture).isEqualTo(explained(mixture));
        if (isWorthARun(mixture) && ran.addAll(parts(mixture))) {
          assertThat(story(renamed, seed)).as("%s", mixture).isEqualTo(story(mixture, seed));
        }
      }
    }
    assertThat(ran).containsAll(shipped.stream()
        .filter(plugin -> plugin.slot() != Slot.PASSIVE && plugin.slot() != Slot.STORAGE
            && plugin.getClass().getName().matches("io.synod.(?!integration|testkit).*"))
        .map(Plugin::name).toList());
  }

  private String explained(Mixture mixture) throws IOException {
    try {
      return CompositionProperties.of(mixture.file(catalog, directory)).toString();
    } catch (InvalidConfigurationException e) {
      return e.getMessage().replace(OWN, "");
    }
  }

  /** One with a failure, except for plugins whose mixtures rarely tolerate one. */
  private boolean isWorthARun(Mixture mixture) throws IOException {
    try {
      return CompositionProperties.of(mixture.file(catalog, directory)).tolerates() > 0
          || mixture.plugins().values().stream().anyMatch(n -> n.matches("fixed|explicit.*"));
    } catch (InvalidConfigurationException e) {
      return false;
    }
  }

  /** Each plugin, and the pair that decides on the failover. */
  private static List<String> parts(Mixture mixture) {
    Map<Slot, String> plugins = mixture.plugins();
    return Stream.concat(plugins.values().stream(),
        Stream.of(plugins.get(Slot.RECONFIG) + "+" + plugins.get(Slot.QUORUM)))
        .map(Quorums::name).toList();
  }

  /** The roles during and after the failures. */
  private List<String> story(Mixture mixture, int seed) throws Exception {
    NodeConfig file = mixture.file(catalog, directory);
    CompositionProperties explained = CompositionProperties.of(file);
    List<String> story = new ArrayList<>();
    MixtureDrill.run(file, mixture.scheme(), seed, drill -> {
      drill.fail(explained.tolerates(), new Random(seed));
      story.add(roles(drill.status()));
      drill.repair();
      story.add(roles(drill.status()));
    });
    return story;
  }

  private static String roles(MembershipStatus status) {
    return status.active() + ": " + status.configuration().members().stream().map(Seat::of).toList()
        + " of which " + Suspension.in(status.configuration()) + " are suspended";
  }
}
