package io.synod.storage.etcd;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.TimedRequest;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Keys below one name; a version is the revision of a change. */
final class EtcdStore implements ConditionalStore {
  /** By default a server accepts requests of 1.5 MiB. */
  static final long MAX_BYTES = 1L << 20;

  private final URI address;
  private final HttpClient http;
  private final List<EtcdMember> members;
  /** The member that answered last. */
  private int current;

  /** Uses the trust store and the key store of the JVM. The settings must be valid. */
  EtcdStore(URI address, Settings settings) {
    this(address, settings, HttpClient.newBuilder());
  }

  EtcdStore(URI address, Settings settings, HttpClient.Builder client) {
    this.http = client.connectTimeout(settings.get(EtcdPlugin.TIMEOUT)).build();
    AtomicBoolean certificateRefused = new AtomicBoolean();
    this.address = address;
    this.members = EtcdPlugin.endpoints(settings).stream()
        .map(endpoint -> new EtcdMember(http, endpoint, settings, certificateRefused)).toList();
  }

  @Override
  public String place() {
    return address + " in "
        + members.stream().map(EtcdMember::endpoint).collect(Collectors.joining(","));
  }

  @Override
  public long maxBytes() {
    return MAX_BYTES;
  }

  private byte[] key(String name) {
    return (address.toString().substring("etcd://".length()) + "/" + name)
        .getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public Optional<VersionedValue> read(String name) throws StorageException {
    return ask((api, token) -> api.get(token, key(name)));
  }

  /** A missing key has the revision 0. */
  @Override
  public Optional<String> create(String name, byte[] value) throws StorageException {
    return replace(name, "0", value);
  }

  @Override
  public Optional<String> replace(String name, String version, byte[] value)
      throws StorageException {
    if (!version.matches("[0-9]{1,18}")) {
      throw new StorageException(place() + " has named a revision that is not a number");
    }
    return ask((api, token) -> api.putIf(token, key(name), Long.parseLong(version), value));
  }

  /** Asks one member after the other, until one answers. */
  private <T> T ask(EtcdMember.Request<T> request) throws StorageException {
    // Sorted, because the log has equal failures in a row only once.
    Map<String, IOException> failures = new TreeMap<>();
    IOException last = null;
    for (int i = 0; i < members.size(); i++) {
      EtcdMember member = members.get(current);
      try {
        return member.ask(request);
      } catch (IOException e) {
        last = e;
        failures.put(member.endpoint(), e);
        current = (current + 1) % members.size();
      }
    }
    throw new StorageException("no usable answer from " + address + failures.entrySet().stream()
        .map(failure -> " in " + failure.getKey() + ": " + reason(failure.getValue()))
        .collect(Collectors.joining(";")), last);
  }

  private static String reason(IOException failure) {
    return failure instanceof EtcdApi.Refusal ? failure.getMessage() : failure.toString();
  }

  @Override
  public void close() {
    TimedRequest.close(http);
  }
}
