package io.synod.runtime.host;

import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.host.ShapeRules;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.ResolvedVariant;
import io.synod.host.directory.Shape;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.replication.apply.TokenFloor;
import io.synod.runtime.config.HeapShare;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.check.MemoryNeeds;
import io.synod.runtime.node.HostedNode;
import io.synod.runtime.wiring.HostAssembly;
import io.synod.runtime.wiring.NodeAssembly;
import io.synod.security.SafeLog;
import io.synod.serving.host.HostedVariant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * The configuration of each replica: that of the host, beneath the variant and the members of its
 * group. It is resolved once for each shape, and all replicas of that shape share its parts.
 * Thread-safe; the first call for a shape reads files.
 */
final class GroupConfigs {
  private static final SafeLog LOG = SafeLog.of("io.synod.host");

  private final HostAssembly host;
  private final InheritedKeys inherited;
  private final VariantKeys keys;
  private final Map<Shape, Template> templates = new ConcurrentHashMap<>();
  private final Map<Shape, ShapeRules> rulesOfSizes = new ConcurrentHashMap<>();
  private final Set<Shape> requested = ConcurrentHashMap.newKeySet();
  /** By the shape, and the source of configurations with which its groups were founded. */
  private final Map<Map.Entry<Shape, String>, HostedNode.Composition> shared = new HashMap<>();
  private final Set<String> warned = new HashSet<>();

  /** {@code assembly} has stand-ins for the copies. */
  record Template(NodeAssembly assembly, ResolvedVariant variant, ShapeRules rules) {
    NodeConfig config() {
      return assembly.config();
    }
  }

  GroupConfigs(HostAssembly host) {
    this.host = host;
    this.inherited = new InheritedKeys(host.config());
    this.keys = new VariantKeys(host.catalog());
    warned.addAll(MemoryNeeds.ofThisProcess().warnings(host.config())); // the host has said these
  }

  HostedNode.Composition of(GroupEntry group, Copy copy) throws InvalidConfigurationException {
    Shape shape = group.shapeOf(copy);
    Shape founding = group.founding().first(group.founders().size());
    List<Member> founders = founding.members(group.founders());
    // A restored group begins with one copy, which the quorums of its variant may not fit.
    Configuration first = founding.resolved().isEmpty() || !founding.equals(group.founding())
        ? template(founding).config().initialConfiguration()
        : new Configuration(founders, founding.resolved().get().quorum(),
            founding.resolved().get().mode());
    HostedNode.Composition common =
        shared(shape.resolved().isEmpty() ? founding : shape, founding);
    NodeConfig like = common.config();
    Settings settings = inherited.of(group, like.settings());
    if (group.tokenFloor() > 0) {
      settings = settings.with(TokenFloor.FIRST, group.tokenFloor());
    }
    NodeConfig config = new NodeConfig(copy.id(),
        group.cluster(), Collections.emptySortedMap(),
        first.members(founders), like.listen(), like.data(),
        like.variant(), settings, like.modules(), like.quorums(), like.passives(), like.values(),
        List.of(), like.file());
    return new HostedNode.Composition(config, common.factory(), common.running());
  }

  /** A store keeps its first source of configurations; later eras name their own authority. */
  private synchronized HostedNode.Composition shared(Shape shape, Shape founding)
      throws InvalidConfigurationException {
    Template template = template(shape);
    String source = source(founding.resolved().orElse(template.variant()));
    if (!shared.containsKey(Map.entry(shape, source))) {
      NodeConfig like = template.config();
      Map<Slot, Plugin> modules = new EnumMap<>(like.modules());
      Map<String, String> founded = fixed(founding);
      if (!source.equals(source(template.variant()))) {
        founded.put(Slot.RECONFIG.key(), source);
        modules.put(Slot.RECONFIG, host.plugin(Slot.RECONFIG, source));
      }
      List<NodeConfig.Value> values = like.values().stream().map(value -> new NodeConfig.Value(
          value.setting(), founded.getOrDefault(value.setting().key(), value.text()),
          value.origin())).toList();
      NodeConfig config = new NodeConfig(like.node(), like.cluster(), like.members(),
          like.initialConfiguration(), like.listen(), like.data(), like.variant(), hosted(like),
          modules, like.quorums(), like.passives(), values, List.of(), like.file());
      shared.put(Map.entry(shape, source), new HostedNode.Composition(config,
          host.factory(template.assembly().with(config)), era -> keys.in(era, template.variant())));
      inherited.ignoredBy(template.variant(), host.named(Map.of())).stream().filter(warned::add)
          .forEach(line -> LOG.warn("[{}] {}", like.node(), line));
      MemoryNeeds.ofThisProcess().warnings(config).stream().filter(warned::add).forEach(
          line -> LOG.warn("[{}] for groups of {}, {}", like.node(), like.variant().name(), line));
    }
    return shared.get(Map.entry(shape, source));
  }

  private static String source(ResolvedVariant variant) {
    return variant.ofEra().get(Slot.RECONFIG.key());
  }

  private static Settings hosted(NodeConfig config) {
    // The addresses of its members are only names.
    return HostedVariant.paced(config.module(Slot.ELECTION, Plugins.Election.class),
        HeapShare.limited(config).with(RuntimeSettings.ADVERTISE_MEMBERS, false));
  }

  /** Does not block: a shape that is new here is loaded in the background, for a later call. */
  Optional<ShapeRules> rules(Shape shape, Executor background) {
    Optional<Template> known = Optional.ofNullable(templates.get(shape));
    if (known.isEmpty() && requested.add(shape)) {
      background.execute(() -> usable(shape));
    }
    return known.map(Template::rules)
        .or(() -> ofAnySize(shape).flatMap(key -> Optional.ofNullable(rulesOfSizes.get(key))));
  }

  /** Groups that the application places change their size faster than a shape is loaded. */
  private static Optional<Shape> ofAnySize(Shape shape) {
    return Optional.of(shape).filter(its -> its.isUniform() && its.resolved().isPresent())
        .map(its -> its.first(1));
  }

  /** Empty if this host cannot run that shape. A replica that tries to start reports why. */
  Optional<Template> usable(Shape shape) {
    try {
      return Optional.of(template(shape));
    } catch (InvalidConfigurationException e) {
      return Optional.empty();
    }
  }

  synchronized Template template(Shape shape) throws InvalidConfigurationException {
    if (!templates.containsKey(shape)) {
      Map<String, String> given = shape.resolved().<Map<String, String>>map(ResolvedVariant::keys)
          .orElse(Map.of(RuntimeSettings.VARIANT.key(), shape.variant()));
      NodeAssembly assembly = resolve(
          shape, given, shape.resolved().map(its -> its.ofReplicas().keySet()).orElse(Set.of()));
      NodeConfig config = assembly.config();
      ResolvedVariant variant = shape.resolved().isPresent() ? shape.resolved().get()
          : keys.of(shape.variant(), host.variant(shape.variant()), host.named(given), config,
              Set.of());
      templates.put(shape, new Template(assembly, variant, new ShapeRules(
          new ConfigurationRules(new Quorums(config::quorum)::unchecked,
              NodeTraits.of(config.modules(), config.settings())),
          variant.quorum(), variant.mode())));
      ofAnySize(shape).ifPresent(key -> rulesOfSizes.put(key, templates.get(shape).rules()));
    }
    return templates.get(shape);
  }

  /** Checks these keys of a variant with the copies of that shape, as those of a file would be. */
  NodeAssembly resolve(Shape shape, Map<String, String> given, Set<String> written)
      throws InvalidConfigurationException {
    List<Plugin> plugins = new ArrayList<>(host.config().modules().values());
    plugins.addAll(host.named(given).values());
    Map<String, String> all = new HashMap<>(inherited.withheld(plugins));
    all.putAll(given);
    all.keySet().removeAll(inherited.ofTheProcess(host.catalog()));
    all.putAll(fixed(shape));
    all.put(RuntimeSettings.LISTEN.key(), host.config().listen().toString());
    all.put(RuntimeSettings.MEMBERS.key(),
        shape.seats(HostedVariant.placeholders(shape.roles().size())).stream().map(Seat::toString)
            .collect(Collectors.joining(",")));
    return host.resolve(all, written);
  }

  private static Map<String, String> fixed(Shape shape) {
    Map<String, String> fixed = new HashMap<>();
    HostedVariant.fixed(shape).forEach((key, value) -> fixed.put(key.key(), value.toString()));
    return fixed;
  }
}
