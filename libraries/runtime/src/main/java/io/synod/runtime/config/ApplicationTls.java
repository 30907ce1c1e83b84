package io.synod.runtime.config;

import io.synod.api.plugin.Settings;
import io.synod.security.Keys;
import io.synod.security.TlsManagers;
import java.util.List;
import java.util.Optional;

/** Puts the key manager and the trust manager of an application, if any, into configurations. */
public record ApplicationTls(Optional<TlsManagers> managers) {
  /** A catalog from which all configurations get them. */
  public Catalog in(Catalog catalog) throws InvalidConfigurationException {
    return managers.isEmpty() ? catalog
        : catalog.withPreset(managers.get().addedTo(catalog.preset()));
  }

  /** A resolved configuration with them, after a check of the certificate. */
  public NodeConfig in(NodeConfig config) throws InvalidConfigurationException {
    if (managers.isEmpty()) {
      return config;
    }
    Settings settings = managers.get().addedTo(config.settings());
    Optional<String> error = Keys.validationError(settings, config.node().name());
    if (error.isPresent()) {
      throw new InvalidConfigurationException(List.of(error.get()));
    }
    return new NodeConfig(config.node(), config.cluster(), config.members(),
        config.initialConfiguration(), config.listen(), config.data(), config.variant(), settings,
        config.modules(), config.quorums(), config.passives(), config.values(), config.warnings(),
        config.file());
  }
}
