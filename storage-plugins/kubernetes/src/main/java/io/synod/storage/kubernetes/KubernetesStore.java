package io.synod.storage.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.passive.ConditionalStore;
import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * ConfigMaps whose names begin with the same word; a version is the resource version. A value is
 * one key of its ConfigMap. Everything else in it belongs to others, and each write sends it back.
 */
final class KubernetesStore implements ConditionalStore {
  /** The limit of Kubernetes for the data of a ConfigMap. */
  static final long MAX_BYTES = 1L << 20;
  private static final String DATA = "binaryData";
  private static final String KEY = "value";
  /** A controller may label a new ConfigMap at the moment when it gets its value. */
  private static final int ATTEMPTS = 5;

  private final URI address;
  private final ConfigMaps api;
  /** Each ConfigMap as it was last seen, so that a write needs no read. */
  private final Map<String, ObjectNode> seen = new HashMap<>();

  KubernetesStore(URI address, ConfigMaps api) {
    this.address = address;
    this.api = api;
  }

  @Override
  public String place() {
    return address.toString();
  }

  @Override
  public long maxBytes() {
    return MAX_BYTES;
  }

  /** Names of processes may have letters that names of ConfigMaps must not have. */
  private String configMap(String name) {
    return address.getPath().substring(1) + "-" + (name.matches("[a-z0-9-]*[a-z0-9]") ? name
        : HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public Optional<VersionedValue> read(String name) throws StorageException {
    Optional<ObjectNode> found = get(name).filter(KubernetesStore::hasValue);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    JsonNode value = found.get().path(DATA).path(KEY);
    try {
      return Optional.of(new VersionedValue(
          ConfigMaps.version(found.get()), value.isTextual() ? value.binaryValue() : new byte[0]));
    } catch (IOException e) {
      throw new StorageException("the value at " + address + " is not Base64", e);
    }
  }

  private static boolean hasValue(ObjectNode configMap) {
    return configMap.path(DATA).has(KEY);
  }

  /** Also fills a ConfigMap without a value, such as one that was deployed with the nodes. */
  @Override
  public Optional<String> create(String name, byte[] value) throws StorageException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Optional<ObjectNode> written = api.create(with(blank(name), value));
      if (written.isEmpty()) {
        Optional<ObjectNode> found = get(name);
        if (found.filter(KubernetesStore::hasValue).isPresent()) {
          return Optional.empty();
        } else if (found.isPresent()) {
          written = api.update(configMap(name), with(found.get(), value));
        }
      }
      if (written.isPresent()) {
        return remember(name, written).map(ConfigMaps::version);
      }
    }
    throw new StorageException("the ConfigMap " + configMap(name) + " of " + address + " has no"
        + " value, and was changed by others " + ATTEMPTS + " times in a row");
  }

  @Override
  public Optional<String> replace(String name, String version, byte[] value)
      throws StorageException {
    Optional<ObjectNode> before = Optional.ofNullable(seen.get(name))
        .filter(configMap -> ConfigMaps.version(configMap).equals(version));
    if (before.isEmpty()) {
      before = get(name);
    }
    if (before.isEmpty()) {
      return Optional.empty();
    }
    // The server compares the versions, so that the tests of conditional writes test the server.
    ObjectNode changed = with(before.get(), value);
    changed.withObjectProperty("metadata").put("resourceVersion", version);
    return remember(name, api.update(configMap(name), changed)).map(ConfigMaps::version);
  }

  private Optional<ObjectNode> get(String name) throws StorageException {
    return remember(name, api.get(configMap(name)));
  }

  private Optional<ObjectNode> remember(String name, Optional<ObjectNode> configMap) {
    configMap.ifPresent(now -> seen.put(name, now));
    return configMap;
  }

  private ObjectNode blank(String name) {
    ObjectNode blank =
        JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
    blank.putObject("metadata").put("name", configMap(name));
    return blank;
  }

  private static ObjectNode with(ObjectNode configMap, byte[] value) {
    ObjectNode changed = configMap.deepCopy();
    changed.withObjectProperty(DATA).put(KEY, value);
    return changed;
  }

  @Override
  public void close() {
    api.close();
  }
}
