package io.synod.runtime.host;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.membership.Seat;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.host.Administration;
import io.synod.host.ShapeRules;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.ResolvedVariant;
import io.synod.host.directory.Shape;
import io.synod.host.directory.Zones;
import io.synod.node.settings.RegisterKind;
import io.synod.node.variant.ComposedVariant;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.reconfig.rules.QuorumTraits;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.PassiveMembers;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.VariantLookup;
import io.synod.runtime.config.text.SettingText;
import io.synod.runtime.node.GroupBackup;
import io.synod.runtime.wiring.HostAssembly;
import io.synod.serving.host.HostedVariant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes the shapes that requests ask for, and checks them as the file of a node is checked. Refuses
 * with an IllegalArgumentException. Thread-safe; reads files.
 */
final class GroupShapes {
  private final HostAssembly host;
  private final GroupConfigs configs;
  private final VariantKeys keys;
  /** Thousands of groups may be created with the same variant. */
  private final Map<List<Object>, Administration.Shapes> made = new ConcurrentHashMap<>();

  private interface Attempt<T> {
    T run() throws InvalidConfigurationException;
  }

  GroupShapes(HostAssembly host, GroupConfigs configs) {
    this.host = host;
    this.configs = configs;
    this.keys = new VariantKeys(host.catalog());
  }

  /** The result refuses what only some numbers or releases of hosts cannot have. */
  Administration.Shapes ofNew(GroupSpec spec) {
    ComposedVariant variant = refusing(() -> host.variant(spec.variant()));
    return made.computeIfAbsent(List.of(spec.variant(), variant, spec.copies(), spec.passives()),
        first -> ofNew(spec, variant));
  }

  /** For a group whose quorums need sites. It has all its replicas from the start. */
  Administration.Shapes ofNew(GroupSpec spec, Zones zones) {
    ComposedVariant variant = refusing(() -> host.variant(spec.variant()));
    spec.passives().forEach(this::refuseUnlessAllowed);
    Map<String, String> chosen = keys.chosenBy(variant);
    HostedVariant hosted = hosted(spec.variant(), chosen);
    Shape shape = hosted.shape(
        spec.copies() > 0 ? spec.copies() : hosted.usualCopies(spec.passives()), spec.passives());
    return inSites(zones.choices(shape.roles().size(), spec.hosts(), spec.name()), sites ->
        made.computeIfAbsent(List.of(variant, shape.in(sites)), first -> {
          Shape full = resolved(shape.in(sites), variant, chosen);
          return (hosts, resolved) -> full;
        }));
  }

  /** Tries no sites, and then each choice. If all are refused, the last refusal counts. */
  private static <T> T inSites(List<List<String>> choices, Function<List<String>, T> attempt) {
    List<String> sites = List.of();
    for (List<String> next : choices) {
      try {
        return attempt.apply(sites);
      } catch (IllegalArgumentException refusal) {
        sites = next;
      }
    }
    return attempt.apply(sites);
  }

  private Administration.Shapes ofNew(GroupSpec spec, ComposedVariant variant) {
    spec.passives().forEach(this::refuseUnlessAllowed);
    Map<String, String> chosen = keys.chosenBy(variant);
    HostedVariant hosted = hosted(spec.variant(), chosen);
    int most = spec.copies() > 0 ? spec.copies() : hosted.usualCopies(spec.passives());
    int least = Math.max(1, spec.copies());
    List<Shape> sizes = IntStream.rangeClosed(least, most)
        .mapToObj(copies -> hosted.shape(copies, spec.passives())).toList();
    Shape full = resolved(sizes.get(most - least), variant, chosen); // a refusal is not kept
    List<Supplier<Shape>> stored = sizes.stream().map(shape -> outcome(
        () -> shape.roles().size() == most ? full : resolved(shape, variant, chosen))).toList();
    List<Supplier<Shape>> named =
        sizes.stream().map(shape -> outcome(() -> byName(shape, variant))).toList();
    return (hosts, resolved) ->
        (resolved ? stored : named).get(Math.max(0, Math.min(hosts, most) - least)).get();
  }

  /** Runs {@code attempt} now, and gives its result or its refusal later. */
  static <T> Supplier<T> outcome(Supplier<T> attempt) {
    try {
      T result = attempt.get();
      return () -> result;
    } catch (IllegalArgumentException refusal) {
      return () -> {
        throw refusal;
      };
    }
  }

  private Shape byName(Shape shape, ComposedVariant variant) {
    new InheritedKeys(host.config()).requireUnchanged(VariantLookup.variant(variant));
    template(shape);
    return shape;
  }

  private Shape resolved(Shape shape, ComposedVariant variant, Map<String, String> chosen) {
    if (VariantLookup.variant(variant).keepsRegisters()) {
      throw new IllegalArgumentException(
          "a host cannot run the variant " + shape.variant() + ", which has no state machine");
    }
    Map<String, String> given = new HashMap<>(chosen);
    given.put(RuntimeSettings.VARIANT.key(), variant.base());
    Set<String> written = variant.choices().entrySet().stream()
        .filter(key -> key.getValue().written()
            && key.getValue().value().equals(chosen.get(key.getKey()))) // a request may replace it
        .map(Map.Entry::getKey).collect(Collectors.toSet());
    return checked(shape.with(refusing(shape, () -> keys.of(shape.variant(), variant,
        host.named(given), configs.resolve(shape, given, written).config(), written))));
  }

  /**
   * Replicas get other names whenever they move, so nothing may depend on those of the stand-ins.
   */
  private Shape checked(Shape shape) {
    ShapeRules its = template(shape).rules();
    List<Copy> moved = HostedVariant.placeholders(shape.roles().size()).stream()
        .map(copy -> new Copy(copy.number(), NodeId.of("host"), copy.store())).toList();
    its.rules().judge(its.of(shape, moved)).refusal().ifPresent(why -> {
      throw new IllegalArgumentException(cannotHave(shape) + why);
    });
    return shape;
  }

  /** The shape that {@code change} gives each of the {@code groups}. */
  List<Administration.NewShape> changed(
      List<GroupEntry> groups, HostChange.Configure change, Zones zones) {
    Map<List<Object>, Shape> changed = new HashMap<>();
    return groups.stream().map(group -> {
      try {
        IntFunction<List<List<String>>> sites =
            copies -> zones.choices(copies, group.layout().hosts(), group.id().name());
        Shape after = changed.computeIfAbsent(List.of(group.shape(), group.layout().hosts()),
            first -> changed(group.shape(), change, sites));
        group.layout().all().forEach(copy -> configs.usable(group.shapeOf(copy)));
        NodeTraits traits = template(after).rules().rules().node();
        return new Administration.NewShape(group, after, traits.stable() && traits.durable());
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(group.id().name() + ": " + e.getMessage(), e);
      }
    }).toList();
  }

  /** The shape after {@code change}. {@code before} must be resolved. */
  Shape changed(Shape before, HostChange.Configure change) {
    return changed(before, change, copies -> List.of());
  }

  /** {@code choices} has the sites that so many replicas could get, if the quorums need some. */
  private Shape changed(
      Shape before, HostChange.Configure change, IntFunction<List<List<String>>> choices) {
    ResolvedVariant old = before.resolved().orElseThrow();
    Optional<ComposedVariant> variant =
        change.variant().map(name -> refusing(() -> host.variant(name)));
    Map<String, String> chosen = new HashMap<>(variant.map(keys::chosenBy).orElseGet(old::keys));
    change.quorum().map(keys::ofQuorum).ifPresent(chosen::putAll);
    HostedVariant hosted = hosted(change.variant().orElse(before.variant()), chosen);
    List<String> passives = change.passives().orElseGet(() -> before.passives().stream()
        .filter(seat -> Seat.parse(seat).role() == Role.AUXILIARY ? hosted.auxiliaries()
            : variant.map(other -> other.passive().isPresent()).orElse(true)).toList());
    passives.stream().filter(seat -> !before.passives().contains(seat)).forEach(seat -> {
      refuseUnlessAllowed(seat);
      requireNewName(Seat.parse(seat).id(), before);
    });
    if (variant.isEmpty() && passives.isEmpty() && before.roles().contains(Role.PROPOSER)) {
      throw new IllegalArgumentException("without passive acceptors it would run another variant"
          + " than " + before.label() + ". Name that with --variant, such as multi-paxos");
    }
    Shape shape = hosted.shape(
        change.copies() > 0 ? change.copies() : hosted.copiesAfter(before, passives), passives);
    Shape after = inSites(choices.apply(shape.roles().size()), sites -> variant.isPresent()
        ? resolved(shape.in(sites), variant.get(), chosen)
        : checked(shape.in(sites).with(change.quorum().map(this::spec)
            .filter(spec -> !spec.equals(old.quorum())).map(spec -> keys.withQuorum(old, spec))
            .orElse(old))));
    requireSameStores(before, after);
    return after;
  }

  /** The group compares its members by name, so it would go on using the former acceptor. */
  private static void requireNewName(NodeId passive, Shape before) {
    if (before.passives().stream().anyMatch(seat -> Seat.parse(seat).id().equals(passive))) {
      throw new IllegalArgumentException("the passive acceptor " + passive + " cannot change its"
          + " address or role. Replace it by an empty one with another name");
    }
  }

  private String spec(String written) {
    String plain = VariantNames.plugin(Slot.QUORUM, written.replaceAll("\\s", ""));
    Plugins.Quorum plugin = host.config().quorum(Quorums.name(plain));
    return Quorums.spec(plugin, Quorums.settings(plugin, plain));
  }

  /** Neither an era nor a restart changes what a store has been written with. */
  private void requireSameStores(Shape before, Shape after) {
    Map<Slot, Plugin> old = template(before).config().modules();
    Map<Slot, Plugin> now = template(after).config().modules();
    boolean handsOver = before.mastered() != after.mastered() && Stream.of(old, now).allMatch(
        plugins -> ((Plugins.Reconfig) plugins.get(Slot.RECONFIG)).authority().isPresent());
    for (Slot slot : List.of(Slot.REGISTER, Slot.STORAGE, Slot.RECONFIG)) {
      if (!shareStores(old.get(slot), now.get(slot)) && !(slot == Slot.RECONFIG && handsOver)) {
        throw new IllegalArgumentException(after.label() + " has " + slot.key() + " = "
            + now.get(slot).name() + ", but the stores of the group belong to "
            + old.get(slot).name() + ". Create a new group, and " + (canBeRestored(after)
                ? "restore a backup there" : "copy the data with a client"));
      }
    }
  }

  private static boolean shareStores(Plugin old, Plugin now) {
    return old instanceof Plugins.Register one && now instanceof Plugins.Register other
        ? RegisterKind.of(one).fits(RegisterKind.of(other)) : old.name().equals(now.name());
  }

  boolean canBeRestored(Shape shape) {
    // A restored group begins with one replica, in one site. If the shape is not usable, the
    // attempt reports the error.
    return !shape.hasSites()
        && configs.usable(shape).map(its -> GroupBackup.fits(its.config())).orElse(true);
  }

  /** The roles follow from the plugins, before any configuration can be resolved. */
  private HostedVariant hosted(String name, Map<String, String> chosen) {
    Map<Slot, Plugin> plugins = refusing(() -> host.named(chosen));
    boolean auxiliaries = plugins.get(Slot.QUORUM) instanceof Plugins.Quorum quorum
        && QuorumTraits.expectsAuxiliaries(
            members -> quorum.create(members, settings(quorum, chosen)), quorum.name());
    return new HostedVariant(name, plugins, auxiliaries);
  }

  private Settings settings(Plugin plugin, Map<String, String> chosen) {
    Settings settings = host.config().settings();
    for (Setting<?> key : plugin.settings()) {
      settings = chosen.containsKey(key.key()) ? with(settings, key, chosen) : settings;
    }
    return settings;
  }

  private static <T> Settings with(Settings settings, Setting<T> key, Map<String, String> texts) {
    return settings.with(key, SettingText.parse(key, texts.get(key.key())));
  }

  private void refuseUnlessAllowed(String passive) {
    Seat seat = Seat.parse(passive);
    if (seat.isProcess()) {
      throw new IllegalArgumentException(seat.id() + " is a process, and no passive acceptor");
    }
    new PassiveMembers(host.config())
        .refused(new Member(seat.id(), Incarnation.FIRST_STORE, seat.acceptor(), seat.role()))
        .ifPresent(why -> {
          throw new IllegalArgumentException(why);
        });
  }

  private GroupConfigs.Template template(Shape shape) {
    return refusing(shape, () -> configs.template(shape));
  }

  private static String cannotHave(Shape shape) {
    boolean lacksZones = shape.sites().isEmpty() && Stream.of(shape.variant(), shape.label())
        .anyMatch(name -> name.contains("sites:"));
    return "a group cannot have " + shape.roles().size() + " replicas of " + shape.label()
        + (lacksZones ? " unless as many hosts are up that have a synod.host.zone, such as eu"
            : shape.sites().isEmpty() ? "" : " in the zones " + shape.sites()) + ": ";
  }

  private static <T> T refusing(Attempt<T> attempt) {
    try {
      return attempt.run();
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException(String.join("; ", e.errors()), e);
    }
  }

  /** The checks speak of the key for the members, which nobody writes for a group. */
  private static <T> T refusing(Shape shape, Attempt<T> attempt) {
    try {
      return attempt.run();
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException(cannotHave(shape) + String.join("; ", e.errors())
          + ". In a group the roles follow from --copies and --passive; an auxiliary replica needs"
          + " two others", e);
    }
  }
}
