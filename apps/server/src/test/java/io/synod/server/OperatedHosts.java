package io.synod.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.transport.PeerAddress;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.server.command.RunningServer;
import io.synod.testkit.cluster.NodeAddresses;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Real servers h0, h1, … in this process, and the command line of their operator. */
public final class OperatedHosts implements AutoCloseable {
  private final Path directory;
  private final List<NodeAddresses> addresses;
  private final Map<Integer, RunningServer> running = new TreeMap<>();

  /** Starts so many hosts with these further lines in their files; without shards, nodes. */
  public OperatedHosts(Path directory, int count, String... keys) throws Exception {
    this.directory = Files.createDirectories(directory);
    this.addresses = NodeAddresses.free(count);
    String members = IntStream.range(0, count)
        .mapToObj(i -> "h" + i + "@" + addresses.get(i).listen()).collect(Collectors.joining(","));
    for (int i = 0; i < count; i++) {
      List<String> lines = new ArrayList<>(List.of("synod.node = h" + i, "synod.data = " + data(i),
          "synod.members = " + members, "synod.storage.file.segment = 1M",
          "synod.host.timeout = 3s", "synod.resp.timeout = 15s",
          "synod.resp.listen = " + addresses.get(i).redis(),
          "synod.admin.listen = " + addresses.get(i).admin()));
      lines.addAll(List.of(keys));
      Files.write(file(i), lines);
      start(i, Map.of());
    }
  }

  public Path file(int host) {
    return directory.resolve("h" + host + ".properties");
  }

  public Path data(int host) {
    return directory.resolve("h" + host);
  }

  public RunningServer start(int host, Map<String, String> keys) throws Exception {
    NodeConfig config = ConfigurationLoader.required(file(host), keys);
    running.put(host, ServerSettings.isHost(config.settings())
        ? RunningServer.startHost(file(host), keys) : RunningServer.start(config));
    return running.get(host);
  }

  public void stop(int host) {
    running.remove(host).close();
  }

  public ServerHost host(int host) {
    return (ServerHost) running.get(host).host();
  }

  /** Runs a command at h0, which must end with that code. Returns all that it has printed. */
  public String run(int code, Object... words) {
    return offline(code,
        Stream.concat(Stream.of(words), Stream.of("--server", addresses.get(0).admin())).toArray());
  }

  /** The same for a command that asks no server. */
  public static String offline(int code, Object... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    assertThat(Main.commandLineFor(words[0].toString()).setOut(out).setErr(out)
        .execute(Stream.of(words).map(Object::toString).toArray(String[]::new)))
        .as("%s: %s", List.of(words), text).isEqualTo(code);
    return text.toString();
  }

  /** The first reply that is no error. */
  public String ask(String... request) {
    return await().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ZERO).pollInSameThread()
        .until(() -> reply(request), reply -> !reply.startsWith("-"));
  }

  /** The reply of a host that does not redirect; an error begins with a minus. */
  public String reply(String... request) {
    return running.keySet().stream().map(host -> reply(host, request))
        .filter(reply -> !reply.startsWith("-MOVED")).findFirst().orElse("-MOVED");
  }

  private String reply(int host, String... request) {
    PeerAddress port = PeerAddress.parse(addresses.get(host).redis().toString());
    try (Jedis client = new Jedis(port.host(), port.port(), 30_000)) {
      return String.valueOf(SafeEncoder.encodeObject(client.sendCommand(
          () -> SafeEncoder.encode(request[0]), Arrays.copyOfRange(request, 1, request.length))));
    } catch (JedisDataException e) {
      return "-" + e.getMessage();
    }
  }

  @Override
  public void close() {
    running.values().forEach(RunningServer::close);
    running.clear();
  }
}
