package io.synod.storage.kubernetes;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.ConditionalStorePlugin;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Passive acceptors that are ConfigMaps of Kubernetes. */
public final class KubernetesPlugin extends ConditionalStorePlugin {
  private static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/";

  static final Setting<String> SERVER = Setting.text("synod.kubernetes.server",
      "https://kubernetes.default.svc", "URL of the Kubernetes API; default: that of the pod");
  static final Setting<String> TOKEN = Setting.text("synod.kubernetes.token-file",
      ACCOUNT + "token", "file with the token of a service account; default: that of the pod");
  static final Setting<String> CA = Setting.text("synod.kubernetes.ca-file", ACCOUNT + "ca.crt",
      "file with the certificate authorities of the Kubernetes API; default: that of the pod");
  static final Setting<Duration> TIMEOUT = Setting.duration("synod.kubernetes.timeout",
      Duration.ofSeconds(5), Duration.ofMillis(100), Duration.ofMinutes(10),
      "how long the Kubernetes API may take to answer before a request counts as failed");

  @Override
  public String name() {
    return "kubernetes";
  }

  @Override
  public String description() {
    return "ConfigMaps of Kubernetes: kubernetes://namespace/name";
  }

  @Override
  public List<Setting<?>> settings() {
    return List.of(SERVER, TOKEN, CA, TIMEOUT);
  }

  @Override
  public Optional<String> validationError(URI address) {
    String name = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
    return address.toString().matches("kubernetes://" + name + "/" + name) ? Optional.empty()
        : Optional.of("expected kubernetes://namespace/name, both of up to 63 small letters,"
            + " digits and '-'");
  }

  @Override
  protected long maxBytes() {
    return KubernetesStore.MAX_BYTES;
  }

  @Override
  protected ConditionalStore connect(URI address, Settings settings) throws StorageException {
    return KubernetesStore.connect(address, settings);
  }
}
