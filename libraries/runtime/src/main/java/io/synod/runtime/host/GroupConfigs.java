package io.synod.runtime.host;

import io.synod.api.host.GroupSpec;
import io.synod.api.membership.Seat;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.host.ReplicaPlan;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Shape;
import io.synod.replication.apply.TokenFloor;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.PassiveMembers;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.node.GroupBackup;
import io.synod.runtime.node.HostedNode;
import io.synod.runtime.wiring.HostAssembly;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.runtime.wiring.ReplicaFactory;
import io.synod.serving.host.HostedVariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The configuration of each replica: that of the host, with the variant and the members of its
 * group. It is resolved once for each shape, and all replicas of that shape share its parts.
 * Thread-safe; the first call for a shape reads files.
 */
final class GroupConfigs {
  private final NodeConfig host;
  private final InheritedKeys inherited;
  private final HostAssembly configurations;
  private final Map<Shape, ReplicaFactory> factories = new ConcurrentHashMap<>();
  private final Map<String, Map<Slot, Plugin>> variants = new HashMap<>();
  private final Map<Shape, NodeConfig> templates = new HashMap<>();

  GroupConfigs(HostAssembly configurations) {
    this.host = configurations.config();
    this.inherited = new InheritedKeys(host);
    this.configurations = configurations;
  }

  /** Both this method and its result refuse with an IllegalArgumentException. */
  IntFunction<Shape> shapes(GroupSpec spec) {
    if (spec.copies() > 0) {
      Shape shape = shape(spec, spec.copies());
      return hosts -> shape;
    }
    List<Supplier<Shape>> bySize = new ArrayList<>();
    int usual = variant(spec.variant()).usualCopies(spec.passives());
    for (int copies = 1; copies < usual; copies++) {
      bySize.add(shapeOrRefusal(spec, copies));
    }
    Shape full = shape(spec, usual);
    return hosts -> hosts >= usual ? full : bySize.get(hosts - 1).get();
  }

  /** As {@link #shapes}, with the checks that a group which exists need not pass. */
  IntFunction<Shape> shapesOfNew(GroupSpec spec) {
    IntFunction<Shape> shapes = shapes(spec);
    try {
      inherited.requireUnchanged(template(shapes.apply(GroupSpec.MAX_COPIES)).variant());
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return shapes;
  }

  private Supplier<Shape> shapeOrRefusal(GroupSpec spec, int copies) {
    try {
      Shape shape = shape(spec, copies);
      return () -> shape;
    } catch (IllegalArgumentException refusal) {
      return () -> {
        throw refusal;
      };
    }
  }

  private Shape shape(GroupSpec spec, int copies) {
    spec.passives().stream().map(Seat::parse).forEach(this::refuseUnlessAllowed);
    Shape shape = variant(spec.variant()).shape(copies, spec.passives());
    try {
      if (template(shape).variant().keepsRegisters()) {
        throw new IllegalArgumentException(
            "a host cannot run the variant " + spec.variant() + ", which has no state machine");
      }
      return shape;
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException("the group " + spec.name() + " cannot have " + copies
          + " copies of " + spec.variant() + ": " + e.getMessage(), e);
    }
  }

  private void refuseUnlessAllowed(Seat seat) {
    if (seat.isProcess()) {
      throw new IllegalArgumentException(seat.id() + " is a process, and no passive acceptor");
    }
    new PassiveMembers(host)
        .refused(new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role()))
        .ifPresent(why -> {
          throw new IllegalArgumentException(why);
        });
  }

  private synchronized Map<Slot, Plugin> plugins(String variant)
      throws InvalidConfigurationException {
    if (!variants.containsKey(variant)) {
      variants.put(variant, configurations.named(Map.of(RuntimeSettings.VARIANT.key(), variant)));
    }
    return variants.get(variant);
  }

  private HostedVariant variant(String name) {
    try {
      return new HostedVariant(name, plugins(name));
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  HostedNode.Composition of(ReplicaPlan plan) throws InvalidConfigurationException {
    GroupEntry group = plan.group();
    NodeConfig template = template(group.shape().first(group.founders().size()));
    Settings settings = inherited.of(plan, template.settings());
    if (group.tokenFloor() > 0) {
      settings = settings.with(TokenFloor.FIRST, group.tokenFloor());
    }
    NodeConfig config = new NodeConfig(plan.copy().id(),
        group.id().name() + "." + group.id().generation(),
        Collections.emptySortedMap(), plan.initial(template.initialConfiguration()),
        template.listen(), template.data(), template.variant(), settings,
        template.modules(), template.quorums(), template.passives(), template.values(), List.of(),
        template.file());
    return new HostedNode.Composition(
        config, factories.get(group.shape().first(group.founders().size())));
  }

  boolean canBeRestored(Shape shape) {
    try {
      return GroupBackup.fits(template(shape));
    } catch (InvalidConfigurationException e) {
      return true; // the attempt then reports the error
    }
  }

  synchronized NodeConfig template(Shape shape) throws InvalidConfigurationException {
    if (!templates.containsKey(shape)) {
      List<Plugin> plugins = new ArrayList<>(host.modules().values());
      plugins.addAll(plugins(shape.variant()).values());
      Map<String, String> keys = new HashMap<>(inherited.withheld(plugins));
      keys.putAll(keys(shape));
      HostedVariant.fixed(shape)
          .forEach((setting, value) -> keys.put(setting.key(), value.toString()));
      NodeAssembly assembly = configurations.resolve(keys);
      NodeConfig config = assembly.config();
      factories.put(shape, configurations.factory(assembly));
      templates.put(shape, new NodeConfig(config.node(), config.cluster(), config.members(),
          config.initialConfiguration(), config.listen(), config.data(), config.variant(),
          hosted(config), config.modules(), config.quorums(), config.passives(), config.values(),
          config.warnings(), config.file()));
    }
    return templates.get(shape);
  }

  private Map<String, String> keys(Shape shape) {
    List<Copy> copies = HostedVariant.placeholders(shape.roles().size());
    Stream<String> processes = IntStream.range(0, copies.size()).mapToObj(
        i -> copies.get(i).seat(shape.roles().get(i)).toString());
    return Map.of(
        RuntimeSettings.VARIANT.key(), shape.variant(),
        RuntimeSettings.MEMBERS.key(),
        Stream.concat(processes, shape.passives().stream()).collect(Collectors.joining(",")),
        RuntimeSettings.LISTEN.key(), host.listen().toString());
  }

  private static Settings hosted(NodeConfig config) {
    // The addresses of its members are only names.
    Settings settings = HeapShare.limited(config).with(RuntimeSettings.ADVERTISE_MEMBERS, false);
    if (GroupBackup.fits(config)) {
      settings = settings.with(GroupBackup.VARIANT, config.get(RuntimeSettings.VARIANT));
    }
    return new HostedVariant(config.get(RuntimeSettings.VARIANT), config.modules()).paced(settings);
  }
}
