package io.synod.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange.Configure;
import io.synod.host.directory.Shape;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.injection.ApplicationBindings;
import io.synod.runtime.wiring.HostAssembly;
import io.synod.runtime.wiring.Overrides;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GroupShapesTest {
  private static final String WINDOW = "synod.broadcast.window";

  @TempDir
  private Path directory;
  private GroupConfigs configs;
  private GroupShapes shapes;

  @BeforeEach
  void assemble() throws Exception {
    HostAssembly host = new HostAssembly(new Overrides(ApplicationBindings.NONE, List.of()),
        Synod.catalog(), new ConfigurationInputs(Optional.empty(),
            Map.of("synod.node", "h1", "synod.members", "h1@localhost:1", "synod.data", "data",
                "synod.passive.allowed", directory.toString()), Map.of("NUMBER", "3")));
    configs = new GroupConfigs(host);
    shapes = new GroupShapes(host, configs);
  }

  private Shape created(String variant, List<String> passives) {
    return shapes.ofNew(GroupSpec.named("g").variant(variant).passives(passives)).of(3, true);
  }

  private String fileWithReferences() throws Exception {
    return Files.write(directory.resolve("own.properties"), List.of(WINDOW + " = ${env:NUMBER}",
        "synod.quorum = flexible", "synod.quorum.read = ${env:NUMBER}")).toString();
  }

  @Test
  void theReferencesOfAVariantFileAreFilled() throws Exception {
    Shape shape = created(fileWithReferences(), List.of());

    assertThat(shape.resolved().orElseThrow().quorum()).isEqualTo("flexible:read=3");
    assertThat(configs.template(shape).config().values())
        .anyMatch(value -> value.setting().key().equals(WINDOW) && value.text().equals("3"));
  }

  @Test
  void anExistingGroupStoresAReferenceInsteadOfTheValueAtItsLeader() throws Exception {
    Shape named = new Shape(
        fileWithReferences(), created("multi-paxos", List.of()).roles(), List.of(), false);

    assertThat(configs.template(named).variant().keys()).containsEntry(WINDOW, "${env:NUMBER}");
  }

  @Test
  void aPassiveAcceptorAtAnotherAddressNeedsAnotherName() {
    List<String> disks = Stream.of("d1", "d2", "d3").map(name -> disk(name, name)).toList();
    Shape before = created("disk-paxos", disks);
    Configure change = Configure.of("g");

    assertThatThrownBy(() -> shapes.changed(
        before, change.passives(List.of(disks.get(0), disks.get(1), disk("d3", "new")))))
        .hasMessageContainingAll("d3", "another name");
    List<String> renamed = List.of(disks.get(0), disks.get(1), disk("d4", "new"));
    assertThat(shapes.changed(before, change.passives(renamed)).passives()).isEqualTo(renamed);
  }

  @Test
  void aRefusedShapeNamesTheOptionsThatGiveTheRoles() {
    assertThatThrownBy(() -> shapes.ofNew(GroupSpec.named("g").variant("cheap-paxos").copies(2)))
        .hasMessageContainingAll("a group cannot have 2 replicas", "--copies and --passive");
  }

  @Test
  void aGroupLosesItsLastDiskOnlyWithItsVariant() {
    Shape before = created("disk-paxos", List.of(disk("d1", "d1")));
    Configure none = Configure.of("g").passives(List.of());

    assertThatThrownBy(() -> shapes.changed(before, none)).hasMessageContaining("--variant");
    assertThat(shapes.changed(before, none.variant("multi-paxos")).passives()).isEmpty();
  }

  private String disk(String name, String path) {
    return name + "@disk://" + directory.resolve(path);
  }
}
