package io.synod.tools.torture.cluster;

import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.OptionValues;
import io.synod.commands.node.VariantPlugins;
import io.synod.node.variant.VariantText;
import io.synod.runtime.config.Variant;
import io.synod.server.ServerSettings;
import io.synod.server.shards.Shards;
import io.synod.tools.cluster.ServerProcess;
import io.synod.tools.cluster.WitnessName;
import io.synod.tools.torture.machine.MachineServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is tested.
 *
 * @param keys further configuration keys for all servers
 * @param machine the name of a {@code TestedMachine}; empty for the key-value service
 * @param witness the kind of the witness, if two machines and a witness are tested
 */
public record Subject(
    Variant variant, Map<String, String> keys, Optional<String> machine, Optional<String> witness) {
  /** Not a variant of servers: {@code cheap-paxos} whose auxiliary is a witness. */
  public static final String WITNESS = "witness";
  private static final String ALL = "all";
  private static final int USUAL_NODES = 3;
  private static final int USUAL_SHARDS = 8;

  /** The variants with these names, each with these keys; {@code kind} is that of a witness. */
  public static List<Subject> named(
      List<String> names, Map<String, String> keys, Optional<String> machine, String kind) {
    return ALL.equalsIgnoreCase(String.join(",", names)) ? all(keys, machine, kind)
        : VariantText.list(String.join(",", names)).stream()
            .map(name -> named(name, keys, machine, kind)).toList();
  }

  private static Subject named(
      String name, Map<String, String> keys, Optional<String> machine, String kind) {
    Optional<String> ofNodes = WitnessName.ofNodes(name);
    Variant variant = OptionValues.variant(ofNodes.orElse(name));
    if (variant.keepsRegisters()) {
      throw CommandFailedException.usage("--variant " + name + ": it has no key-value service;"
          + " test it with 'synod sim'");
    }
    return new Subject(variant, keys, machine, ofNodes.map(any -> kind));
  }

  /** Each variant, and the default variant with each other storage and transport for processes. */
  private static List<Subject> all(
      Map<String, String> keys, Optional<String> machine, String kind) {
    Variant usual = Variant.named(Variant.DEFAULT).orElseThrow();
    List<Subject> subjects = new ArrayList<>();
    Variant.all().stream().filter(variant -> !variant.keepsRegisters())
        .forEach(variant -> subjects.add(new Subject(variant, keys, machine, Optional.empty())));
    subjects.add(named(WITNESS, keys, machine, kind));
    Stream.of(Map.of(Slot.STORAGE.key(), "rocksdb"), Map.of(Slot.TRANSPORT.key(), "shm"))
        .map(other -> new Subject(usual, with(keys, other), machine, Optional.empty()))
        .forEach(subjects::add);
    return subjects;
  }

  private static Map<String, String> with(Map<String, String> keys, Map<String, String> more) {
    return Stream.of(keys, more).flatMap(map -> map.entrySet().stream())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (a, b) -> b));
  }

  /** The same as hosts; empty if this can only be tested with single nodes. */
  public Optional<Subject> asHosts() {
    boolean possible = machine.isEmpty() && witness.isEmpty() && variant.passive().isEmpty()
        && !forgets();
    return Optional.of(new Subject(variant,
        with(Map.of(ServerSettings.KV_SHARDS.key(), "" + USUAL_SHARDS), keys), machine, witness))
        .filter(hosts -> possible);
  }

  /** Present if the servers are hosts. Then the variant is that of their shards. */
  public Optional<Shards> shards() {
    String key = ServerSettings.KV_SHARDS.key();
    try {
      return Optional.ofNullable(keys.get(key)).map(Integer::valueOf).map(Shards::new);
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage(key + ": expected a number from 1 to " + Shards.MAX, e);
    }
  }

  /** A human-readable name. */
  public String name() {
    return Stream.of(Stream.of(witness.map(kind -> WITNESS + " (" + kind + ")"
                + variant.name().substring(WitnessName.BASE.length()))
        .orElse(variant.name())), machine.stream(),
        keys.entrySet().stream().map(Object::toString).sorted())
        .flatMap(texts -> texts).collect(Collectors.joining(", "));
  }

  /** The command that starts a server of the release on this class path. */
  List<String> server(String classPath, Path configuration) {
    return machine.isPresent()
        ? ServerProcess.program(classPath, MachineServer.class.getName(),
            configuration.toString(), machine.get())
        : ServerProcess.command(classPath, "server", "--config", configuration.toString());
  }

  /**
   * What a server needs besides the base of the variant. Servers get no file of a variant, because
   * they run in another directory, and perhaps with a release that reads none.
   */
  public Map<String, String> keysOfVariant() {
    return Variant.named(variant.name()).isPresent() ? Map.of() : variant.defaults();
  }

  /** The plugin for a slot. */
  public String setting(Slot slot) {
    return Quorums.name(keys.getOrDefault(slot.key(), variant.defaults().get(slot.key())));
  }

  /** Whether another cluster stores the configurations. */
  public boolean needsMaster() {
    return plugins().hasMaster();
  }

  /** Whether the service goes on by taking the vote from a member that fails. */
  public boolean failsOver() {
    return plugins().failsOver();
  }

  /** The fewest members that survive the loss of a disk. */
  public int leastNodes() {
    return witness.isPresent() || failsOver() && needsMaster() ? 2 : USUAL_NODES;
  }

  /** Whether a node that ends has forgotten everything. */
  public boolean forgets() {
    return plugins().forgets();
  }

  /** Whether the nodes send their messages through a network. */
  public boolean usesNetwork() {
    return plugins().usesNetwork();
  }

  private VariantPlugins plugins() {
    return VariantPlugins.of(variant).with(keys);
  }
}
