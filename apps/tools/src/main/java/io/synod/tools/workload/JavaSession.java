package io.synod.tools.workload;

import io.synod.api.model.InstanceId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/** A Java client, which repeats a command until it knows the answer, or a node in this process. */
public final class JavaSession implements Session {
  private final Function<String, ? extends ClusterAccess> groupOf;
  private final ReadMode readMode;
  private final Runnable onClose;

  /** A request goes to the group of its first key, which is empty if it has none. */
  public JavaSession(
      Function<String, ? extends ClusterAccess> groupOf, ReadMode readMode, Runnable onClose) {
    this.groupOf = groupOf;
    this.readMode = readMode;
    this.onClose = onClose;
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

  private ClusterAccess clientFor(String... command) {
    return groupOf.apply(command.length > 1 ? command[1] : "");
  }

  private static byte[] encode(String... command) {
    return KvCodec.encode(Operation.valueOf(command[0]),
        Arrays.copyOfRange(command, 1, command.length));
  }

  private Answer read(ClusterAccess target, byte[] query) {
    ReadOutcome outcome =
        target.read(readMode, InstanceId.NONE, query).toCompletableFuture().join();
    return outcome instanceof ReadOutcome.Answer answer
        ? answer(answer.result()) : new Answer.Rejected(outcome.toString());
  }

  private Answer submit(ClusterAccess target, byte[] command) {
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
    onClose.run();
  }
}
