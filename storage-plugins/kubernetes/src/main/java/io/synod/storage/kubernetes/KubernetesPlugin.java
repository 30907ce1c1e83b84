package io.synod.storage.kubernetes;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.ConditionalStorePlugin;
import io.synod.api.passive.ServiceUrl;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Passive acceptors that are ConfigMaps of Kubernetes. */
public final class KubernetesPlugin extends ConditionalStorePlugin {
  private static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/";
  private static final String SERVICE = "https://kubernetes.default.svc";

  static final Setting<String> SERVER = Setting.text("synod.kubernetes.server",
      SERVICE, "URL of the Kubernetes API; default: that of the pod");
  static final Setting<String> TOKEN = Setting.text("synod.kubernetes.token-file",
      ACCOUNT + "token", "file with the token of a service account; default: that of the pod");
  static final Setting<String> CA = Setting.text("synod.kubernetes.ca-file", ACCOUNT + "ca.crt",
      "file with the certificate authorities of the Kubernetes API; default: that of the pod");
  static final Setting<Duration> TIMEOUT = Setting.duration("synod.kubernetes.timeout",
      Duration.ofSeconds(5), Duration.ofMillis(100), Duration.ofMinutes(10),
      "how long the Kubernetes API may take to answer before a request counts as failed");

  private final Map<String, String> environment;
  private final Map<String, Throttle> throttles = new ConcurrentHashMap<>();

  /** For the service loader. */
  public KubernetesPlugin() {
    this(System.getenv());
  }

  KubernetesPlugin(Map<String, String> environment) {
    this.environment = environment;
  }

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
  public List<String> validate(Settings settings) {
    return serverError(settings).stream().toList();
  }

  private Optional<String> serverError(Settings settings) {
    String server = server(settings);
    return ServiceUrl.validationError(
        server.equals(settings.get(SERVER)) ? SERVER.key() : "KUBERNETES_SERVICE_HOST", server);
  }

  /** Kubernetes promises a certificate for the address in the environment, not for the name. */
  String server(Settings settings) {
    String host = environment.getOrDefault("KUBERNETES_SERVICE_HOST", "");
    if (host.isEmpty() || !settings.get(SERVER).equals(SERVICE)) {
      return settings.get(SERVER);
    }
    String port = Stream.of("KUBERNETES_SERVICE_PORT", "KUBERNETES_SERVICE_PORT_HTTPS")
        .map(name -> environment.getOrDefault(name, "")).filter(value -> !value.isEmpty())
        .findFirst().orElse("443");
    boolean ipv6 = host.contains(":") && !host.startsWith("[");
    return "https://" + (ipv6 ? "[" + host + "]" : host) + ":" + port;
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
    Optional<String> error = serverError(settings);
    if (error.isPresent()) {
      throw new StorageException(error.get());
    }
    String server = server(settings);
    return new KubernetesStore(address, new ConfigMaps(address, server, settings,
        throttles.computeIfAbsent(server, first -> new Throttle())));
  }
}
