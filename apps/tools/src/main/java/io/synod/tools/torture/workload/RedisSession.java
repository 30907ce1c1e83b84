package io.synod.tools.torture.workload;

import io.synod.api.transport.PeerAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A Redis client. It uses one node until the connection breaks or the node cannot help, then the
 * next one.
 */
public final class RedisSession implements Session {
  private static final int CONNECT_MILLIS = 2_000;

  private final List<PeerAddress> nodes;
  private final String readMode;
  private final JedisClientConfig config;
  private int node;
  private Jedis connection;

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
    return attempt(() -> send(command));
  }

  @Override
  public Answer transaction(List<String[]> commands) {
    return attempt(() -> {
      send("MULTI");
      commands.forEach(this::send);
      return send("EXEC");
    });
  }

  private interface Attempt {
    Object run();
  }

  private Answer attempt(Attempt attempt) {
    if (connection == null) {
      try {
        connect();
      } catch (JedisException e) {
        next();
        return new Answer.Rejected("no connection: " + e.getMessage());
      }
    }
    try {
      return new Answer.Done(attempt.run());
    } catch (JedisDataException e) {
      next();
      String reason = Objects.toString(e.getMessage());
      return reason.startsWith("TIMEOUT") ? new Answer.Unknown(reason)
          : new Answer.Rejected(reason);
    } catch (JedisException e) {
      next();
      return new Answer.Unknown("the connection broke: " + e.getMessage());
    }
  }

  private void connect() {
    PeerAddress address = nodes.get(node);
    connection = new Jedis(new HostAndPort(address.host(), address.port()), config);
    send("READMODE", readMode);
  }

  private void next() {
    node = (node + 1) % nodes.size();
    close();
  }

  private Object send(String... command) {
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
    if (connection != null) {
      try {
        connection.close();
      } catch (JedisException e) {
        // The connection is not used any more.
      }
      connection = null;
    }
  }
}
