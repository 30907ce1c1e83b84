package io.synod.spring;

import io.synod.security.SafeLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;
import org.springframework.util.FileSystemUtils;

/**
 * Spring keeps the context of one test running while it starts that of the next, from the same
 * properties. A context whose directory or port is taken in this way gets a cluster of its own.
 * Outside tests that must stay an error: the node would run without its data.
 */
final class TestContexts implements AutoCloseable {
  /** Spring sets this property for each {@code SpringBootTest}. */
  static final String MARK =
      "org.springframework.boot.test.context.SpringBootTestContextBootstrapper";

  private static final SafeLog LOG = SafeLog.of("io.synod.node");
  private static final String DATA = "synod.data";
  private static final String MEMBERS = "synod.members";
  private static final String LISTEN = "synod.listen";
  private static final String ADMIN = "synod.admin.listen";
  private static final String LOOPBACK = "127.0.0.1";
  /** The directories and addresses of all open contexts. Static, as Spring's cache of them is. */
  private static final Set<String> TAKEN = new HashSet<>();

  private final boolean isTest;
  private final List<String> own = new ArrayList<>();
  private final List<Path> temporary = new ArrayList<>();

  TestContexts(Environment environment) {
    isTest = environment.containsProperty(MARK);
  }

  /** The keys with which this context can run beside the others. */
  Map<String, String> separated(Map<String, String> keys) throws IOException {
    if (!isTest || take(places(keys))) {
      return keys;
    }
    Path directory = Files.createTempDirectory("synod-test");
    temporary.add(directory);
    Map<String, String> apart = new LinkedHashMap<>(keys);
    try (ServerSocket node = freePort(); ServerSocket admin = freePort()) {
      String address = LOOPBACK + ":" + node.getLocalPort();
      apart.put(DATA, directory.toString());
      apart.put(LISTEN, address);
      apart.put(MEMBERS, keys.get("synod.node") + "@" + address);
      given(keys, ADMIN).ifPresent(any -> apart.put(ADMIN, LOOPBACK + ":" + admin.getLocalPort()));
    }
    LOG.warn("another test context has the directory or a port of this one, which therefore runs"
        + " an empty cluster of its own: {} in {}", apart.get(MEMBERS), directory);
    return apart;
  }

  private static ServerSocket freePort() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK));
  }

  private static List<String> places(Map<String, String> keys) {
    String self = keys.get("synod.node") + "@";
    Optional<String> address = given(keys, LISTEN).or(() ->
        Stream.of(keys.getOrDefault(MEMBERS, "").split(",")).map(String::strip)
            .map(member -> member.replaceFirst("^[^@]*/", ""))
            .filter(member -> member.startsWith(self)).findFirst()
            .map(member -> member.substring(self.length()).replaceFirst("=.*", "")));
    Optional<String> directory =
        given(keys, DATA).map(path -> Path.of(path).toAbsolutePath().normalize().toString());
    return Stream.of(directory, address, given(keys, ADMIN)).flatMap(Optional::stream)
        .filter(place -> !place.endsWith(":0")).toList();
  }

  private static Optional<String> given(Map<String, String> keys, String key) {
    return Optional.ofNullable(keys.get(key)).filter(value -> !value.isBlank());
  }

  private boolean take(List<String> places) {
    synchronized (TAKEN) {
      boolean areFree = Collections.disjoint(TAKEN, places);
      if (areFree) {
        TAKEN.addAll(places);
        own.addAll(places);
      }
      return areFree;
    }
  }

  /** Spring calls this after it has closed the node, which depends on this bean. */
  @Override
  public void close() throws IOException {
    synchronized (TAKEN) {
      own.forEach(TAKEN::remove);
    }
    for (Path directory : temporary) {
      FileSystemUtils.deleteRecursively(directory);
    }
  }
}
