package io.synod.storage.etcd;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.ConditionalStorePlugin;
import io.synod.api.passive.ServiceUrl;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Passive acceptors that are keys in etcd. */
public final class EtcdPlugin extends ConditionalStorePlugin {
  static final Setting<String> ENDPOINTS = Setting.text("synod.etcd.endpoints",
      "http://127.0.0.1:2379", "URLs of the members of an etcd cluster, separated by commas");
  static final Setting<String> USER = Setting.text("synod.etcd.user", "", "user of etcd");
  static final Setting<String> PASSWORD =
      Setting.text("synod.etcd.password", "", "password of synod.etcd.user");
  static final Setting<Duration> TIMEOUT = Setting.duration("synod.etcd.timeout",
      Duration.ofSeconds(5), Duration.ofMillis(100), Duration.ofMinutes(10),
      "how long a member of etcd may take to answer before the next one is asked");

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public String description() {
    return "keys in etcd: etcd://name";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(ENDPOINTS, USER, PASSWORD, TIMEOUT);
  }

  @Override
  public List<String> validate(Settings settings) {
    List<String> endpoints = endpoints(settings);
    if (endpoints.isEmpty()) {
      return List.of(ENDPOINTS.key() + " is empty: name the members, such as https://e1:2379");
    }
    return endpoints.stream()
        .flatMap(url -> ServiceUrl.validationError(ENDPOINTS.key(), url).stream()).toList();
  }

  static List<String> endpoints(Settings settings) {
    return Stream.of(settings.get(ENDPOINTS).split(",")).map(String::strip)
        .filter(url -> !url.isEmpty()).toList();
  }

  @Override
  public Optional<String> validationError(URI address) {
    return address.toString().matches("etcd://[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*")
        ? Optional.empty()
        : Optional.of("expected etcd://name; " + ENDPOINTS.key() + " says where etcd is");
  }

  @Override
  protected long maxBytes() {
    return EtcdStore.MAX_BYTES;
  }

  @Override
  protected ConditionalStore connect(URI address, Settings settings) throws StorageException {
    List<String> errors = validate(settings);
    if (!errors.isEmpty()) {
      throw new StorageException(String.join("; ", errors));
    }
    return new EtcdStore(address, settings);
  }
}
