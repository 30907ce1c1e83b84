package io.synod.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Variants in files, mixtures, and quorums with parameters in the configuration of a node. */
class VariantFileTest {
  private static final String NODE = """
      synod.node = n1
      synod.members = n1@localhost:7371,n2@localhost:7372,n3@localhost:7373
      synod.data = /tmp/n1
      """;

  @TempDir Path directory;
  private Catalog catalog;

  @BeforeEach
  void findPlugins() throws InvalidConfigurationException {
    catalog = Catalog.discover(getClass().getClassLoader(), List.of());
  }

  private Path write(String name, String... lines) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    return Files.write(directory.resolve(name), List.of(lines));
  }

  /** The manual of e2ad90da had its readers write such a file. */
  @Test
  void aFileNamedSitesHidesTheQuorumsOfThatName() throws Exception {
    write("sites.properties", "synod.quorum = flexible:write=1");
    assertThat(node(Map.of(), "synod.variant = sites").initialConfiguration().quorum())
        .isEqualTo("flexible:write=1");
  }

  @Test
  void aRuleInAMixtureKeepsAllItsTerms() throws Exception {
    assertThat(node(Map.of("synod.members", "a/n1@h:1, b/n2@h:2, c/n3@h:3"),
        "synod.variant = paxos+sites:write=2/1+majority+lease").initialConfiguration().quorum())
        .isEqualTo("sites:write=2/1+majority");
  }

  private NodeConfig node(Map<String, String> overrides, String... lines) throws Exception {
    Path file = write("n1.properties", String.join("\n", lines), NODE);
    return NodeConfig.resolve(
        catalog, new ConfigurationInputs(Optional.of(file), overrides, Map.of()));
  }

  private NodeConfig node(String... lines) throws Exception {
    return node(Map.of(), lines);
  }

  private static String origin(NodeConfig config, String key) {
    return config.values().stream().filter(value -> value.setting().key().equals(key))
        .map(value -> value.text() + " from " + value.origin()).findFirst().orElseThrow();
  }

  @Test
  void eachFileOverridesItsBaseAndTheNodeOverridesAll() throws Exception {
    Path base = write("shared/base.yaml", "synod:", "  variant: paxos", "  election: lease",
        "  broadcast.batch-count: 7", "  broadcast.queue-count: 70");
    Path geo = write("geo.properties", "synod.variant = shared/base.yaml",
        "synod.broadcast.batch-count = 8", "synod.broadcast.queue-count = 80");
    NodeConfig config = node("synod.variant = geo", "synod.broadcast.queue-count = 90");
    assertThat(config.variant().name()).isEqualTo("geo");
    assertThat(config.variant().base()).isEqualTo("paxos");
    assertThat(origin(config, "synod.consensus")).isEqualTo("classic from variant paxos");
    assertThat(origin(config, "synod.election")).startsWith("lease from variant " + base);
    assertThat(origin(config, "synod.broadcast.batch-count"))
        .isEqualTo("8 from variant " + geo + ":2");
    assertThat(origin(config, "synod.broadcast.queue-count")).startsWith("90 from ");
    assertThat(config.warnings()).isEmpty();
  }

  @Test
  void aVariantInAJarIsFoundUnlessOneIsBesideTheNode() throws Exception {
    Path jar = directory.resolve("own.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("geo.properties"));
      zip.write("synod.election = lease\n".getBytes(StandardCharsets.UTF_8));
    }
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())) {
      catalog = Catalog.discover(loader, List.of());
      assertThat(origin(node("synod.variant = geo"), "synod.election"))
          .isEqualTo("lease from variant " + jar + "!/geo.properties:1");
      write("geo.properties", "synod.election = plain");
      assertThat(origin(node("synod.variant = geo"), "synod.election")).startsWith("plain");
    }
  }

  @Test
  void aVariantHasTheDemandsOfItsBase() throws Exception {
    write("registers.properties", "synod.variant = abd");
    assertThat(node("synod.variant = registers").variant().keepsRegisters()).isTrue();
    write("disks.properties", "synod.variant = disk-paxos");
    assertThatThrownBy(() -> node("synod.variant = disks"))
        .hasMessageContaining("disks needs acceptors that are not processes");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "synod.variant = other | geo.properties -> ",
      "synod.variant = geo | a variant cannot be its own base",
      "synod.variant = nowhere | geo.properties:1: synod.variant: no variant is named 'nowhere'",
      "synod.variant = sub/base.properties | there is no file",
      "synod.variant = paxos+ | a name is missing",
      "synod.variant = paxos+vertical | paxos and vertical-paxos contradict each other",
      "synod.variant = abd+paxos | cannot be mixed",
      "synod.node = n1 | geo.properties:1: synod.node belongs to a node",
      "synod.members = n1@a:1 | synod.members belongs to a node",
      "synod.elction = lease | geo.properties:1: synod.elction: unknown key; did you mean",
      "synod.election = laese | geo.properties:1: synod.election: no plugin is named 'laese'",
      "synod.broadcast.window = 0 | geo.properties:1: synod.broadcast.window: '0' is out of range",
      "synod.quorum = flexible:raed=2 | geo.properties:1: synod.quorum: flexible quorums have no"})
  void aWrongFileIsRefusedWithItsCause(String line, String message) throws Exception {
    write("geo.properties", line);
    write("other.properties", "synod.variant = geo");
    assertThatThrownBy(() -> node("synod.variant = geo"))
        .isInstanceOf(InvalidConfigurationException.class).hasMessageContaining(message);
  }

  @Test
  void aMissingFileIsNamed() {
    assertThatThrownBy(() -> node("synod.variant = three-sites"))
        .hasMessageContaining("there is no file " + directory.resolve("three-sites.properties"));
  }

  @Test
  void twoFilesOfOneNameAreRefused() throws Exception {
    write("geo.properties", "synod.variant = paxos");
    write("geo.yaml", "synod.variant: paxos");
    assertThatThrownBy(() -> node("synod.variant = geo")).hasMessageContaining("two files");
  }

  @Test
  void aFileWithTheNameOfABuiltInVariantIsReported() throws Exception {
    write("paxos.properties", "synod.variant = multi-paxos");
    assertThat(node("synod.variant = paxos").warnings()).singleElement().asString()
        .contains("paxos.properties is ignored");
  }

  @ParameterizedTest
  @ValueSource(strings = {"flexible:read=3,write=1", "grid:rows=1", "weighted:n1=2,n2=1,n3=1",
      "explicit:read=n1+n2/n2+n3,write=n2"})
  void quorumsHaveOneSyntax(String spec) throws Exception {
    write("a+b/own.properties", "synod.quorum = " + spec);
    for (String line : List.of("synod.quorum = " + spec, "synod.variant = " + spec,
        "synod.variant = paxos+" + spec + "+lease", "synod.variant = a+b/own.properties+lease")) {
      NodeConfig config = node(line);
      assertThat(config.initialConfiguration().quorum()).as(line).isEqualTo(spec);
      assertThat(config.modules().get(Slot.ELECTION).name())
          .isEqualTo(line.endsWith("lease") ? "lease" : "omega");
    }
  }

  @Test
  void parametersOfQuorumsHaveThePrecedenceOfTheirSource() throws Exception {
    write("geo.properties", "synod.quorum = flexible", "synod.quorum.write = 1");
    assertThat(node("synod.variant = geo", "synod.quorum = flexible: read = 2")
        .initialConfiguration().quorum()).isEqualTo("flexible:read=2");
    assertThat(node(Map.of("synod.quorum.read", "3"), "synod.quorum = flexible:read=2")
        .initialConfiguration().quorum()).isEqualTo("flexible:read=3");
    assertThat(node("synod.quorum = flexible:read=2", "synod.quorum.write = 3")
        .initialConfiguration().quorum()).isEqualTo("flexible:read=2,write=3");
    assertThatThrownBy(() -> node("synod.quorum = flexible:read=2", "synod.quorum.read = 3"))
        .hasMessageContaining("flexible:read=2 contradicts synod.quorum.read = 3");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "synod.quorum.read = 2 | synod.quorum = flexible, but majority is chosen",
      "synod.election.lease = 1s | synod.election = lease, but omega is chosen",
      "synod.master.key = k | synod.reconfig = master, but log is chosen",
      "synod.abd.writer = n1 | the variant abd"})
  void aKeyOfAPluginThatIsNotChosenCausesAWarning(String line, String owner) throws Exception {
    write("geo.properties", line);
    for (String given : List.of(line, "synod.variant = geo")) {
      assertThat(node(given).warnings()).singleElement().asString()
          .contains(".properties:1: " + line.split(" ")[0] + " has no effect", owner);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "prefer = n2 | synod.election = fixed | synod.election = fixed only n1 leads",
      "prefer = n2 | synod.variant = abd | abd has no leader",
      "prefer-after = 9s | synod.election.prefer = | synod.election.prefer names no member"})
  void aPreferenceWithoutEffectCausesAWarning(String key, String line, String why)
      throws Exception {
    assertThat(node("synod.election." + key, line,
        line.endsWith("fixed") ? "synod.election.leader = n1" : "").warnings())
        .singleElement().asString().contains(":1: synod.election.prefer", "has no effect", why);
  }

  /** Has a secret, and wraps a storage that it asks for by name. */
  static final class Sealed implements Plugins.StoragePlugin {
    @Inject @Named("file") Plugins.StoragePlugin files;

    @Override
    public Storage open(
        Path directory, String cluster, NodeId self, Incarnation incarnation, Settings settings)
        throws StorageException {
      return files.open(directory, cluster, self, incarnation, settings);
    }

    @Override
    public String name() {
      return "sealed";
    }

    @Override
    public boolean durable() {
      return true;
    }

    @Override
    public List<Setting<?>> settings() {
      return List.of(Setting.text("sealed.passphrase", "", "opens the store"));
    }
  }

  @Test
  void theKeysOfAWrappedPluginCauseNoWarning() throws Exception {
    catalog = catalog.with(List.of(new Sealed()));
    assertThat(node("synod.storage = sealed", "synod.storage.file.segment = 8M",
        "synod.quorum.read = 2").warnings()).singleElement().asString().contains("quorum.read");
  }

  @Test
  void aVariantHasNoSecretOfAPlugin() throws Exception {
    catalog = catalog.with(List.of(new Sealed()));
    write("geo.properties", "synod.storage = sealed", "sealed.passphrase = hunter2");
    assertThatThrownBy(() -> node("synod.variant = geo"))
        .hasMessageContaining("geo.properties:2: sealed.passphrase belongs to a node")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"synod.variant = Paxos+LEASE+Weighted:A=2,n1=1,n2=1",
      "synod.variant = Geo+Lease", "synod.variant = Plain"})
  void namesMayHaveCapitalsButFilesAndParametersKeepThem(String line) throws Exception {
    write("Geo.properties", "synod.variant = PAXOS", "synod.quorum = Weighted:A=2,n1=1,n2=1");
    write("Plain.properties", "synod.variant = Geo + Lease");
    NodeConfig config = node(Map.of("synod.members", "A@a:1,n1@b:1,n2@c:1"), line);
    assertThat(config.variant().base()).isEqualTo("paxos");
    assertThat(config.modules().get(Slot.ELECTION).name()).isEqualTo("lease");
    assertThat(config.initialConfiguration().quorum()).isEqualTo("weighted:A=2,n1=1,n2=1");
  }

  @Test
  void thePathOfAVariantMayBeginAtTheHomeDirectory() throws Exception {
    write("home/geo.properties", "synod.variant = paxos");
    Path file = write("n1.properties", "synod.variant = ~/geo.properties", NODE);
    assertThat(NodeConfig.resolve(catalog, new ConfigurationInputs(Optional.of(file), Map.of(),
        Map.of("HOME", directory.resolve("home").toString()))).variant().base()).isEqualTo("paxos");
  }

  @Test
  void keysThatNobodyHasWrittenCauseNoWarning() throws Exception {
    write("geo.properties", "synod.quorum = flexible:read=2");
    assertThat(node("synod.variant = geo", "synod.quorum = majority").warnings()).isEmpty();
  }
}
