package io.synod.runtime.config;

import io.synod.api.model.Configuration;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.RenamedKeys;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.node.variant.ComposedVariant;
import io.synod.node.variant.QuorumKeys;
import io.synod.node.variant.UnknownVariantException;
import io.synod.node.variant.VariantDefaults;
import io.synod.quorum.MajorityPlugin;
import io.synod.reconfig.rules.QuorumTraits;
import io.synod.runtime.config.check.CommandLimit;
import io.synod.runtime.config.check.ConfigurationChecks;
import io.synod.runtime.config.check.Doubts;
import io.synod.runtime.config.check.FrameLimit;
import io.synod.runtime.config.check.RoomForCommands;
import io.synod.runtime.config.check.SwapWarnings;
import io.synod.runtime.config.file.EarlierReading;
import io.synod.runtime.config.file.FileEntries;
import io.synod.runtime.config.file.FileEntries.Entry;
import io.synod.runtime.config.file.FileEntries.Form;
import io.synod.runtime.config.text.KeyNames;
import io.synod.runtime.config.text.SafeText;
import io.synod.runtime.config.text.SettingText;
import io.synod.runtime.config.text.SpellingHints;
import io.synod.security.Accounts;
import io.synod.security.Keys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Resolves one configuration: collects the values by precedence, then checks them. Used once. */
final class ConfigurationResolver {
  private static final String ENVIRONMENT_PREFIX = "SYNOD_";
  /** The launcher {@code ./synod} reads these variables, not the node. */
  private static final Set<String> OF_THE_LAUNCHER =
      Set.of("SYNOD_CACHE", "SYNOD_JAVA_OPTS", "SYNOD_PLUGINS");
  /** Kubernetes sets these variables, with their values, for each service named {@code synod…}. */
  private static final Pattern OF_KUBERNETES = Pattern.compile("SYNOD_(\\w+_)?(SERVICE_HOST=.*"
      + "|SERVICE_PORT(_\\w+)?=.*|PORT=\\w+://.*|PORT_[0-9]+_(TCP|UDP|SCTP)(_[A-Z]+)?=.*)");

  private final Catalog catalog;
  private final ConfigurationInputs inputs;
  private final List<String> errors = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, Given> given = new LinkedHashMap<>();
  private final Map<String, Given> underOldKeys = new TreeMap<>();
  /** The keys that nobody has written: they follow from the name of a variant or of quorums. */
  private final Set<String> implied = new TreeSet<>();
  private final Map<String, String> earlierFile = new LinkedHashMap<>();
  private final GivenValues values;

  ConfigurationResolver(Catalog catalog, ConfigurationInputs inputs) {
    this.catalog = catalog;
    this.inputs = inputs;
    this.values = new GivenValues(catalog, given, inputs.environment());
  }

  NodeConfig resolve(NodeConfig.ProgramCheck program) throws InvalidConfigurationException {
    Variant variant = takeAll();
    keepMeanings();
    Settings settings = values.settings(this::wrong);
    Map<Slot, Plugin> modules = chooseAll();
    TwoTransportsPlugin.choose(
        catalog, settings, modules, error -> wrong(RuntimeSettings.SECOND_TRANSPORT, error));
    warnings.addAll(SwapWarnings.of(settings));
    settings = FrameLimit.fitting(modules, RoomForCommands.fitting(modules, settings));
    NodeIdentity identity = new NodeIdentity(settings, this::where, errors);
    String quorums =
        modules.get(Slot.QUORUM) instanceof Plugins.Quorum quorum ? spec(quorum, settings) : "";
    Optional<Configuration> initial = identity.initialConfiguration(
        identity.awaitsInvitation() ? MajorityPlugin.NAME : quorums,
        modules.get(Slot.CONSENSUS) instanceof Plugins.Consensus consensus
            ? consensus.mode() : Optional.empty())
        .map(given -> withQuorumsThatFit(given, modules));
    CommandLimit limit = new CommandLimit(catalog.options(Slot.PASSIVE));
    if (initial.isPresent()) {
      settings = limit.fitting(settings, initial.get());
      checkPassive(initial.get(), limit, settings);
    }
    new ConfigurationChecks(settings, modules, errors, warnings)
        .check(variant, initial.filter(given -> !identity.awaitsInvitation()));
    if (identity.awaitsInvitation() && variant.keepsRegisters()) {
      wrong(RuntimeSettings.MEMBERS, "missing: atomic registers need the list of all members");
    }
    if (initial.isPresent() && errors.isEmpty() && !identity.awaitsInvitation()) {
      warnOfUnusedKeys(new UnusedKeys(catalog, variant, modules, settings, initial.get()));
    }
    checkKeys(settings, identity);
    boolean remote = modules.get(Slot.TRANSPORT) instanceof Plugins.TransportPlugin transport
        && transport.remote();
    errors.addAll(program.errors(settings, identity.listen().filter(address -> remote)));
    // A plugin that was left out may explain an unknown name, key or scheme.
    (errors.isEmpty() ? warnings : errors).addAll(catalog.leftOut());
    errors.replaceAll(this::withLine);
    reportDoubts();
    if (!errors.isEmpty()) {
      throw new InvalidConfigurationException(SafeText.messages(errors));
    }
    return new NodeConfig(
        identity.node().orElseThrow(), settings.get(RuntimeSettings.CLUSTER), identity.members(),
        initial.orElseThrow(), identity.listen().orElseThrow(), identity.data(), variant,
        settings, modules, catalog.options(Slot.QUORUM), catalog.options(Slot.PASSIVE),
        values(settings), SafeText.messages(warnings), inputs.file());
  }

  /** The plugins that the configuration names, whatever errors it has. */
  Map<Slot, Plugin> chosen() throws InvalidConfigurationException {
    takeAll();
    return chooseAll();
  }

  private Variant takeAll() throws InvalidConfigurationException {
    takeFile();
    takeEnvironment();
    takeOverrides();
    underOldKeys.values().forEach(this::takeOldKey);
    Variant variant = takeVariant();
    takeQuorumParameters();
    return variant;
  }

  private Map<Slot, Plugin> chooseAll() {
    Map<Slot, Plugin> modules = new EnumMap<>(Slot.class);
    for (Slot slot : Slot.values()) {
      if (slot.isChosen()) {
        choose(slot).ifPresent(plugin -> modules.put(slot, plugin));
      }
    }
    return modules;
  }

  /**
   * A restored cluster begins with one member, but with the files of the old cluster, whose quorums
   * may need more members. One member has no choice of quorums anyway.
   */
  private Configuration withQuorumsThatFit(Configuration initial, Map<Slot, Plugin> modules) {
    if (initial.members().size() > 1 || initial.quorum().equals(MajorityPlugin.NAME)
        || !(modules.get(Slot.QUORUM) instanceof Plugins.Quorum quorum)
        || QuorumTraits.error(new Quorums(name -> quorum), initial).isEmpty()) {
      return initial;
    }
    warnings.add("the quorums " + initial.quorum() + " do not fit the only first member "
        + initial.ids() + ", so the cluster begins with " + MajorityPlugin.NAME + "; 'synod"
        + " members set … --quorum SPEC' gives it more members and other quorums");
    return initial.quorum(MajorityPlugin.NAME);
  }

  private void checkKeys(Settings settings, NodeIdentity identity) {
    identity.node().flatMap(node -> Keys.validationError(settings, node.name()))
        .ifPresent(errors::add);
    Accounts.validationError(settings).ifPresent(errors::add);
  }

  private void checkPassive(Configuration initial, CommandLimit limit, Settings settings) {
    Map<String, Plugin> schemes = catalog.options(Slot.PASSIVE);
    initial.passive().forEach(member -> PassiveMembers.validationError(member, schemes, settings)
        .or(() -> limit.validationError(member, settings))
        .ifPresent(error -> wrong(RuntimeSettings.MEMBERS, error)));
  }

  /**
   * The quorum's name, with its parameters if the settings are valid; otherwise errors are reported
   * elsewhere.
   */
  private String spec(Plugins.Quorum quorum, Settings settings) {
    try {
      return quorum.validate(settings).isEmpty() ? Quorums.spec(quorum, settings) : quorum.name();
    } catch (IllegalArgumentException e) {
      errors.add(Slot.QUORUM.key() + " = " + quorum.name() + ": " + e.getMessage());
      return quorum.name();
    }
  }

  private void takeFile() throws InvalidConfigurationException {
    Optional<Path> file = inputs.file();
    if (file.isPresent()) {
      FileEntries read = FileEntries.of(file.get(), errors, warnings, inputs.environment());
      earlierFile.putAll(read.earlier());
      read.known(catalog).forEach((key, entry) ->
          take(new Given(key, entry, new Origin(Origin.Kind.FILE, entry.where()))));
    }
  }

  private void takeEnvironment() {
    Map<String, String> keyOf = new LinkedHashMap<>();
    catalog.keys().keySet().forEach(key -> keyOf.put(variable(key), key));
    List<String> current = List.copyOf(keyOf.keySet());
    RenamedKeys.all().keySet().forEach(key -> keyOf.putIfAbsent(variable(key), key));
    new TreeMap<>(inputs.environment()).forEach((name, text) -> {
      if (keyOf.containsKey(name)) {
        Entry entry = new Entry(text.strip(), name, Form.PLAIN, Doubts.ofPlainText(text.strip()));
        take(new Given(keyOf.get(name), entry, new Origin(Origin.Kind.ENVIRONMENT, name)));
      } else if (name.startsWith(ENVIRONMENT_PREFIX) && !OF_THE_LAUNCHER.contains(name)
          && !OF_KUBERNETES.matcher(name + "=" + text).matches()) {
        warnings.add("the environment variable " + name + " belongs to no known key and is ignored"
            + SpellingHints.hint(name, current));
      }
    });
  }

  private static String variable(String key) {
    return key.toUpperCase(Locale.ROOT).replace('.', '_').replace('-', '_');
  }

  private void takeOverrides() {
    inputs.overrides().forEach((key, text) ->
        take(new Given(key, text.strip(), new Origin(Origin.Kind.OVERRIDE, ""))));
  }

  private void take(Given value) {
    String key = value.key();
    if (catalog.keys().containsKey(key)) {
      given.put(key, value);
    } else if (catalog.keys().containsKey(RenamedKeys.current(key))) {
      underOldKeys.put(key, value);
    } else {
      errors.add(value.origin() + ": " + KeyNames.unknown(key, false, catalog.keys().keySet()));
    }
  }

  /** An old key has the precedence of its source; within one source the new key wins. */
  private void takeOldKey(Given old) {
    String key = RenamedKeys.current(old.key());
    Given other = given.get(key);
    boolean counts = other == null || other.origin().kind().compareTo(old.origin().kind()) < 0;
    if (counts) {
      given.put(key, old);
    }
    String name = old.origin().kind() == Origin.Kind.ENVIRONMENT ? variable(key) : "the new key";
    warnings.add(old.origin() + ": " + old.key() + " is deprecated: it is now called " + key
        + (counts ? "; use " + name
            : ", whose value from " + other.origin() + " counts; remove the old key"));
  }

  private Variant takeVariant() {
    ComposedVariant variant = composedVariant();
    VariantDefaults.COMMON.forEach((slot, plugin) -> {
      if (!variant.choices().containsKey(slot.key())) {
        takeImplied(slot.key(), plugin, new Origin(Origin.Kind.VARIANT, variant.base()));
      }
    });
    variant.choices().forEach((key, choice) -> {
      Origin origin = new Origin(Origin.Kind.VARIANT, choice.where());
      if (choice.written()) {
        given.putIfAbsent(key, new Given(key, choice.value().toString(), origin));
      } else if (catalog.keys().containsKey(key)) {
        takeImplied(key, choice.value(), origin);
      }
    });
    return VariantLookup.variant(variant);
  }

  private void takeImplied(String key, Object value, Origin origin) {
    if (given.putIfAbsent(key, new Given(key, SettingText.show(value), origin)) == null) {
      implied.add(key);
    }
  }

  /** The default variant if the given one is wrong, so that the other keys are checked, too. */
  private ComposedVariant composedVariant() {
    Setting<String> key = RuntimeSettings.VARIANT;
    Optional<String> name = filled(key).filter(text -> !text.isEmpty());
    boolean inFile = name.isPresent() && given.get(key.key()).origin().kind() == Origin.Kind.FILE;
    VariantLookup lookup = VariantLookup.of(catalog, inputs, inFile);
    try {
      return lookup.compose(name.orElse(Variant.DEFAULT), warnings::add);
    } catch (UnknownVariantException e) {
      String hint = lookup.hint(e.name());
      wrong(key, "'" + e.name() + "' is unknown: expected " + key.range()
          + (hint.isEmpty() ? "; " + e.searched() : hint));
    } catch (IllegalArgumentException e) {
      wrong(key, e.getMessage());
    }
    return lookup.compose(Variant.DEFAULT, warning -> { });
  }

  /** Quorums such as {@code flexible:read=3} stand for several keys, with the same precedence. */
  private void takeQuorumParameters() {
    Setting<?> setting = catalog.keys().get(Slot.QUORUM.key());
    Optional<String> spec = filled(setting).filter(text -> text.contains(":"));
    if (spec.isEmpty()) {
      return;
    }
    Origin origin = given.get(setting.key()).origin();
    try {
      QuorumKeys.of(spec.get(), catalog.plugins(), key -> filled(catalog.keys().get(key))
              .filter(text -> given.get(key).origin().kind() == origin.kind()))
          .forEach((key, value) -> {
            given.computeIfPresent(key, (same, other) ->
                other.origin().kind().compareTo(origin.kind()) > 0 ? other : null);
            takeImplied(key, value, origin);
          });
    } catch (IllegalArgumentException e) {
      wrong(setting, e.getMessage());
      String name = Quorums.name(spec.get());
      given.compute(setting.key(), (key, refused) ->
          catalog.options(Slot.QUORUM).containsKey(name) ? new Given(key, name, origin) : null);
    }
  }

  private void warnOfUnusedKeys(UnusedKeys unused) {
    given.keySet().stream().filter(key -> !implied.contains(key)).forEach(key ->
        unused.reason(key).ifPresent(reason ->
            warnings.add(where(catalog.keys().get(key)) + key + " has no effect: " + reason)));
  }

  private void keepMeanings() {
    EarlierReading earlier = new EarlierReading(catalog, given, earlierFile, inputs.environment());
    new KeptMeanings(catalog, earlier, values, (setting, why) ->
        warnings.add(where(setting) + setting.key() + ": " + why)).apply();
  }

  /** Other checks, and programs, know only the key of a wrong value. */
  private String withLine(String error) {
    Given value = given.get(error.substring(0, Math.max(0, error.indexOf(": "))));
    return value != null && value.origin().kind() == Origin.Kind.FILE
        ? value.origin() + ": " + error : error;
  }

  /** A doubt about a key that is wrong may be the cause, so it stands among the errors. */
  private void reportDoubts() {
    List<String> found = List.copyOf(errors);
    for (Setting<?> setting : catalog.keys().values()) {
      for (String doubt : values.doubts(setting)) {
        boolean wrong = found.stream().anyMatch(error -> error.contains(setting.key()));
        (wrong ? errors : warnings).add(where(setting) + setting.key() + ": " + doubt);
      }
    }
  }

  private Optional<Plugin> choose(Slot slot) {
    Setting<?> setting = catalog.keys().get(slot.key());
    Optional<String> name = filled(setting);
    name.flatMap(chosen -> catalog.validationError(slot, chosen))
        .ifPresent(error -> wrong(setting, error));
    return Optional.ofNullable(
        catalog.options(slot).get(name.orElse(Catalog.defaultText(setting))));
  }

  /** Empty if the key is not given, or if the text is wrong, which is reported elsewhere. */
  private Optional<String> filled(Setting<?> setting) {
    return values.filled(setting);
  }

  private void wrong(Setting<?> setting, String problem) {
    errors.add(where(setting) + setting.key() + ": " + problem);
  }

  private String where(Setting<?> setting) {
    Given value = given.get(setting.key());
    return value == null ? ""
        : value.origin() + ": " + (value.key().equals(setting.key()) ? "" : value.key() + ", now ");
  }

  private List<NodeConfig.Value> values(Settings settings) {
    List<NodeConfig.Value> all = new ArrayList<>();
    for (Setting<?> setting : catalog.keys().values()) {
      Given from = given.get(setting.key());
      Origin origin = from == null ? Origin.DEFAULT : from.origin();
      all.add(new NodeConfig.Value(setting, SettingText.show(settings.get(setting)), origin));
    }
    return all;
  }
}
