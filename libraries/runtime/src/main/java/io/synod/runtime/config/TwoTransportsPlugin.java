package io.synod.runtime.config;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.transport.ClientTransport;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.security.SecuredTransports;
import io.synod.security.SecuritySettings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Fills the slot of the transport if {@code synod.transport.second} is given. */
public final class TwoTransportsPlugin implements Plugins.TransportPlugin {

  private final Plugins.TransportPlugin first;
  private final Plugins.TransportPlugin second;

  TwoTransportsPlugin(Plugins.TransportPlugin first, Plugins.TransportPlugin second) {
    this.first = first;
    this.second = second;
  }

  /** Adds the second transport to the chosen plugins, if the settings name one. */
  static void choose(
      Catalog catalog, Settings settings, Map<Slot, Plugin> modules, Consumer<String> errors) {
    String name = settings.get(RuntimeSettings.SECOND_TRANSPORT);
    if (name.isEmpty()
        || !(modules.get(Slot.TRANSPORT) instanceof Plugins.TransportPlugin first)) {
      return;
    }
    if (name.equals(first.name())) {
      errors.accept(name + " is also the " + Slot.TRANSPORT.key() + ": name the other transport of"
          + " the change, or remove this key");
    } else if (catalog.options(Slot.TRANSPORT).get(name) instanceof Plugins.TransportPlugin other) {
      modules.put(Slot.TRANSPORT, new TwoTransportsPlugin(first, other));
    } else {
      catalog.validationError(Slot.TRANSPORT, name).ifPresent(errors);
    }
  }

  /** What fills a slot when an application replaces its plugin: a second transport stays. */
  static Plugin replace(Plugin configured, Plugin replacement) {
    return configured instanceof TwoTransportsPlugin two
        ? new TwoTransportsPlugin((Plugins.TransportPlugin) replacement, two.second) : replacement;
  }

  /** The two plugins of which this one consists; any other plugin itself. */
  public static Stream<Plugin> parts(Plugin plugin) {
    return plugin instanceof TwoTransportsPlugin two ? Stream.of(two.first, two.second)
        : Stream.of(plugin);
  }

  @Override
  public String name() {
    return first.name();
  }

  @Override
  public String description() {
    return first.description() + "; during a change also " + second.name();
  }

  @Override
  public List<Setting<?>> settings() {
    return Stream.concat(first.settings().stream(), second.settings().stream()).distinct().toList();
  }

  @Override
  public List<String> validate(Settings settings) {
    Set<String> errors = new LinkedHashSet<>(first.validate(settings));
    errors.addAll(second.validate(settings));
    try {
      given(settings).filter(address -> second.remote()).flatMap(address ->
          SecuritySettings.validationError(RuntimeSettings.SECOND_LISTEN, address, settings))
          .ifPresent(errors::add);
    } catch (IllegalArgumentException e) {
      errors.add(RuntimeSettings.SECOND_LISTEN.key() + ": " + e.getMessage());
    }
    return List.copyOf(errors);
  }

  private static Optional<PeerAddress> given(Settings settings) {
    return Optional.of(settings.get(RuntimeSettings.SECOND_LISTEN))
        .filter(text -> !text.isEmpty()).map(PeerAddress::parse);
  }

  @Override
  public boolean remote() {
    return first.remote() || second.remote();
  }

  @Override
  public Transport node(
      Plugins.LocalEndpoint endpoint, Supplier<MessageCodec> codecs, Settings settings,
      Plugins.Log log) {
    // Both may need a port of their own.
    Plugins.LocalEndpoint other = new Plugins.LocalEndpoint(
        endpoint.cluster(), endpoint.self(), endpoint.incarnation(),
        given(settings).orElse(new PeerAddress(endpoint.listen().host(), 0)));
    Transport made = SecuredTransports.node(first, endpoint, codecs, settings, log);
    try {
      // Peers that it cannot reach are normal, and need no warning.
      return new TwoTransports(made, SecuredTransports.node(second, other, codecs, settings,
          line -> log.info("second transport " + second.name() + ": " + line)));
    } catch (RuntimeException e) {
      made.close();
      throw e;
    }
  }

  @Override
  public ClientTransport client(
      String cluster, Supplier<MessageCodec> codecs, Settings settings) {
    return SecuredTransports.client(first, cluster, codecs, settings);
  }
}
