package io.synod.server.resp;

import io.netty.buffer.ByteBuf;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.server.kv.Reply;
import io.synod.server.shards.Shards;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Runs the commands on data that have no key, at a host. As at a node of Redis Cluster, they
 * concern the slots for which it is announced. Event loop only.
 */
final class KeylessCommands {
  private static final int NANOS_IN_MICRO = 1_000;

  private final RespSession session;
  private final ShardSenders senders;
  private final ShardedKeyspace keyspace;

  KeylessCommands(RespSession session, ShardSenders senders, ShardedKeyspace keyspace) {
    this.session = session;
    this.senders = senders;
    this.keyspace = keyspace;
  }

  /** False if it must wait. */
  boolean run(Operation operation, RespParser parser, ByteBuf in) {
    if (operation == Operation.TIME) {
      Instant now = Instant.now();
      session.answer(Reply.array(List.of(Reply.bulk("" + now.getEpochSecond()),
          Reply.bulk("" + now.getNano() / NANOS_IN_MICRO))));
      return true;
    } else if (!senders.isIdle()) {
      return false;
    } else if (!keyspace.isComplete()) {
      session.answer(Reply.error("CLUSTERDOWN not all shards exist"));
      return true;
    } else if (operation == Operation.SCAN) {
      return scan(Words.of(parser, in));
    }
    return ask(keyspace.own(), RespSession.encode(operation, parser, in, 0), operation.writes(),
        replies -> switch (operation) {
          case DBSIZE -> Reply.integer(
              replies.stream().mapToLong(reply -> Long.parseLong(line(reply, 0))).sum());
          case KEYS -> RespArrays.joined(replies);
          default -> Reply.ok();
        });
  }

  /** A cursor is that of a shard times the number of shards, plus the shard. */
  private boolean scan(Words words) {
    if (!words.text(1).matches("[0-9]{1,18}")) {
      session.answer(Reply.error("ERR invalid cursor"));
      return true;
    }
    long cursor = Long.parseLong(words.text(1));
    int count = keyspace.shards().count();
    List<Integer> left = keyspace.own().stream().filter(own -> own >= cursor % count).toList();
    if (left.isEmpty()) {
      session.answer(Reply.array(List.of(Reply.bulk("0"), Reply.array(List.of()))));
      return true;
    }
    int shard = left.get(0);
    byte[][] arguments = words.all().subList(1, words.count()).toArray(new byte[0][]);
    arguments[0] = ("" + (shard == cursor % count ? cursor / count : 0))
        .getBytes(StandardCharsets.US_ASCII);
    return ask(List.of(shard), KvCodec.encode(Operation.SCAN, arguments), false, replies -> {
      List<byte[]> parts = RespArrays.elements(replies.get(0));
      long inner = Long.parseLong(line(ByteBuffer.wrap(parts.get(0)), 1));
      long next = inner > 0 ? inner * count + shard : left.size() > 1 ? left.get(1) : 0;
      return Reply.array(List.of(Reply.bulk("" + next), parts.get(1)));
    });
  }

  /** A line of a short reply, whose first byte is left out. */
  private static String line(ByteBuffer reply, int index) {
    return StandardCharsets.US_ASCII.decode(reply.duplicate()).toString().substring(1)
        .split("\r\n")[index];
  }

  private boolean ask(List<Integer> shards, byte[] command, boolean writes,
      Function<List<ByteBuffer>, byte[]> join) {
    List<BatchSender> targets = new ArrayList<>();
    for (int shard : shards) {
      Keyspace.Route route = senders.route(shard);
      if (route instanceof Keyspace.Here here) {
        targets.add(senders.of(shard, here.service()));
      } else if (session.mayWait(((Keyspace.Refused) route).patienceNanos())) {
        return false;
      } else {
        session.answer(Reply.error("TRYAGAIN nothing was done: this host is not ready to serve "
            + Shards.name(shard)));
        return true;
      }
    }
    if (targets.isEmpty()) {
      session.answer(join.apply(List.of()));
    } else if (session.fits(command.length)) {
      PendingReply whole = session.slot(writes);
      List<ByteBuffer> replies = new ArrayList<>();
      targets.forEach(target -> senders.add(target, command, writes, whole.part(reply -> {
        replies.add(reply);
        if (replies.size() == targets.size()) {
          complete(whole, replies, writes, join);
        }
      })));
    }
    return true;
  }

  private static void complete(PendingReply whole, List<ByteBuffer> replies, boolean writes,
      Function<List<ByteBuffer>, byte[]> join) {
    List<ByteBuffer> errors =
        replies.stream().filter(reply -> reply.get(reply.position()) == '-').toList();
    if (errors.isEmpty()) {
      whole.complete(join.apply(replies));
    } else if (writes && (errors.size() < replies.size()
        || errors.stream().anyMatch(error -> line(error, 0).startsWith("TIMEOUT")))) {
      whole.outcomeUnknown(errors.size() + " of " + replies.size() + " shards have failed: "
          + line(errors.get(0), 0));
    } else {
      whole.complete(errors.get(0));
    }
  }
}
