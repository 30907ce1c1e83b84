package io.synod.tools.workload;

import io.synod.api.transport.PeerAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * A Redis client. It uses one node until the connection breaks or the node cannot help, then the
 * next one. It follows MOVED, and remembers the node for that slot.
 */
public final class RedisSession implements Session {
  private static final int CONNECT_MILLIS = 2_000;
  private static final int MAX_REDIRECTS = 5;

  private final List<PeerAddress> nodes;
  private final String readMode;
  private final JedisClientConfig config;
  private final Map<Integer, Jedis> connections = new HashMap<>();
  private final Map<Integer, Integer> nodeOfSlot = new HashMap<>();
  private int node;

  /**
   * Does not connect yet.
   *
   * @param readMode linearizable or lease
   * @param answerMillis must be longer than the servers' own time-out
   */
  public RedisSession(List<PeerAddress> nodes, int first, String readMode, int answerMillis) {
    this.nodes = nodes;
    this.node = first % nodes.size();
    this.readMode = readMode;
    this.config = DefaultJedisClientConfig.builder().connectionTimeoutMillis(CONNECT_MILLIS)
        .socketTimeoutMillis(answerMillis).autoNegotiateProtocol(false).build();
  }

  @Override
  public Answer call(String... command) {
    return redirected(command, connection -> send(connection, command));
  }

  @Override
  public Answer transaction(List<String[]> commands) {
    return redirected(commands.get(0), connection -> {
      send(connection, "MULTI");
      commands.forEach(command -> send(connection, command));
      return send(connection, "EXEC");
    });
  }

  /** A request that gets MOVED is sent again, so the checks notice if it has had an effect. */
  private Answer redirected(String[] command, Function<Jedis, Object> request) {
    int slot = command.length < 2 ? 0 : JedisClusterCRC16.getSlot(command[1]);
    for (int redirects = 0; ; redirects++) {
      int at = nodeOfSlot.getOrDefault(slot, node);
      Answer answer = attempt(at, request);
      if (answer instanceof Answer.Done) {
        return answer;
      }
      close(at);
      int target = answer instanceof Answer.Rejected rejected ? movedTo(rejected.reason()) : -1;
      if (target < 0 || redirects == MAX_REDIRECTS) {
        nodeOfSlot.remove(slot);
        node = (at + 1) % nodes.size();
        return answer;
      }
      nodeOfSlot.put(slot, target);
    }
  }

  /** Negative for other errors. */
  private int movedTo(String error) {
    return error.startsWith("MOVED ") ? nodes.indexOf(PeerAddress.parse(error.split(" ")[2])) : -1;
  }

  private Answer attempt(int at, Function<Jedis, Object> request) {
    if (!connections.containsKey(at)) {
      try {
        connect(at);
      } catch (JedisException e) {
        return new Answer.Rejected("no connection: " + e.getMessage());
      }
    }
    try {
      return new Answer.Done(request.apply(connections.get(at)));
    } catch (JedisDataException e) {
      String reason = Objects.toString(e.getMessage());
      return reason.startsWith("TIMEOUT") ? new Answer.Unknown(reason)
          : new Answer.Rejected(reason);
    } catch (JedisException e) {
      return new Answer.Unknown("the connection broke: " + e.getMessage());
    }
  }

  private void connect(int at) {
    PeerAddress address = nodes.get(at);
    connections.put(at, new Jedis(new HostAndPort(address.host(), address.port()), config));
    send(connections.get(at), "READMODE", readMode);
  }

  private static Object send(Jedis connection, String... command) {
    byte[][] arguments = new byte[command.length - 1][];
    for (int i = 1; i < command.length; i++) {
      arguments[i - 1] = command[i].getBytes(StandardCharsets.UTF_8);
    }
    return text(connection.sendCommand(
        () -> command[0].getBytes(StandardCharsets.US_ASCII), arguments));
  }

  /** Replaces bytes by text, also in lists. */
  static Object text(Object reply) {
    if (reply instanceof byte[] bytes) {
      return new String(bytes, StandardCharsets.UTF_8);
    }
    if (reply instanceof List<?> list) {
      return list.stream().map(RedisSession::text).collect(java.util.stream.Collectors.toList());
    }
    if (reply instanceof JedisDataException error) {
      throw error;
    }
    return reply;
  }

  @Override
  public void close() {
    List.copyOf(connections.keySet()).forEach(this::close);
  }

  private void close(int at) {
    try {
      Optional.ofNullable(connections.remove(at)).ifPresent(Jedis::close);
    } catch (JedisException e) {
      // The connection is not used any more.
    }
  }
}
