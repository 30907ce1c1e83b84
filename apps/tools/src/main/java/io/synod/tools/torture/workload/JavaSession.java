package io.synod.tools.torture.workload;

import io.synod.api.model.InstanceId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.transport.PeerAddress;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.tools.torture.cluster.TortureCluster;
import io.synod.tools.torture.cluster.TorturedShards;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/** The Java client, which repeats a command until it knows the answer. */
final class JavaSession implements Session {
  private final SynodClient client;
  private final ReadMode readMode;
  private final Optional<TorturedShards> shards;

  JavaSession(String transport, List<PeerAddress> nodes, ReadMode readMode, Duration timeLimit) {
    this(transport, nodes, readMode, timeLimit, Optional.empty());
  }

  /** With shards, a request goes to the group of its first key. */
  JavaSession(String transport, List<PeerAddress> nodes, ReadMode readMode, Duration timeLimit,
      Optional<TorturedShards> shards) {
    this.shards = shards;
    this.client = SynodClient.builder(TortureCluster.NAME).transport(transport).nodes(nodes)
        .settings(Settings.DEFAULTS.with(ClientSettings.REQUEST_TIMEOUT, timeLimit)
            .with(ClientSettings.LEARN_MEMBERS, false)) // a test chooses the nodes that it asks
        .build();
    this.readMode = readMode;
  }

  @Override
  public Answer call(String... command) {
    byte[] encoded = encode(command);
    if (Operation.valueOf(command[0]).kind() != Operation.Kind.WRITE) {
      return read(clientFor(command), encoded);
    }
    return submit(clientFor(command), encoded);
  }

  @Override
  public Answer transaction(List<String[]> commands) {
    return submit(clientFor(commands.get(0)), KvCodec.encode(Operation.MULTI,
        commands.stream().map(JavaSession::encode).toArray(byte[][]::new)));
  }

  private SynodClient clientFor(String... command) {
    return shards.map(all -> client.group(all.groupOf(command[1]))).orElse(client);
  }

  private static byte[] encode(String... command) {
    return KvCodec.encode(Operation.valueOf(command[0]),
        Arrays.copyOfRange(command, 1, command.length));
  }

  private Answer read(SynodClient target, byte[] query) {
    ReadOutcome outcome =
        target.read(readMode, InstanceId.NONE, query).toCompletableFuture().join();
    return outcome instanceof ReadOutcome.Answer answer
        ? answer(answer.result()) : new Answer.Rejected(outcome.toString());
  }

  private Answer submit(SynodClient target, byte[] command) {
    Outcome outcome = target.submit(command).toCompletableFuture().join();
    if (outcome instanceof Outcome.Applied applied) {
      return answer(applied.result());
    } else if (outcome instanceof Outcome.Rejected rejected) {
      return new Answer.Rejected(rejected.toString());
    }
    return new Answer.Unknown(outcome.toString());
  }

  /** The results of the key-value machine are replies of Redis. */
  private static Answer answer(byte[] reply) {
    try {
      return new Answer.Done(RedisSession.text(
          Protocol.read(new RedisInputStream(new ByteArrayInputStream(reply)),
              PushConsumerChainImpl.of())));
    } catch (JedisDataException e) {
      return new Answer.Rejected(e.getMessage());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
