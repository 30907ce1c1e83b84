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
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the commands on data that have no key, at a host. As at a node of Redis Cluster, they
 * concern the slots for which it is announced. A shard that the client {@linkplain ClientMap may
 * still expect here} is included too, or the client gets an error. Event loop only.
 */
final class KeylessCommands {
  private static final int NANOS_IN_MICRO = 1_000;

  private final RespSession session;
  private final ShardSenders senders;
  private final ShardedKeyspace keyspace;
  private final ClientMap client;

  KeylessCommands(RespSession session, ShardSenders senders, ShardedKeyspace keyspace) {
    this.session = session;
    this.senders = senders;
    this.keyspace = keyspace;
    this.client = senders.clientMap();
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
    }
    Optional<String> gap = keyspace.gap();
    List<Integer> own = keyspace.own();
    if (gap.isPresent()) {
      session.answer(Reply.error("CLUSTERDOWN not all shards are served: " + gap.get()));
      return true;
    } else if (operation == Operation.SCAN) {
      return scan(own, Words.of(parser, in));
    }
    // The new host may be asked too. Deleting twice is harmless, but counting twice is wrong.
    List<Integer> doubtful = client.doubtful();
    List<Integer> shards = covered(own, doubtful.stream().filter(shard -> operation.writes()
        || operation == Operation.KEYS && client.probablyExpects(shard)).toList());
    if (refuses(operation, doubtful, shards)) {
      return true;
    }
    return ask(shards, RespSession.encode(operation, parser, in, 0), operation.writes(),
        replies -> switch (operation) {
          case DBSIZE -> Reply.integer(
              replies.stream().mapToLong(reply -> Long.parseLong(line(reply, 0))).sum());
          case KEYS -> RespArrays.joined(replies);
          default -> Reply.ok();
        });
  }

  private List<Integer> covered(List<Integer> own, List<Integer> former) {
    return Stream.concat(own.stream(), former.stream().filter(keyspace::keeps)).distinct().sorted()
        .toList();
  }

  /** Not MOVED, because a client would take the answer of the other host in place of this one. */
  private boolean refuses(Operation operation, List<Integer> expected, List<Integer> covered) {
    List<Integer> omitted = expected.stream().filter(shard -> !covered.contains(shard)).toList();
    boolean refuses = client.refuses(operation, omitted);
    if (refuses) {
      session.answer(Reply.error("CLUSTERDOWN nothing was done: " + Shards.name(omitted.get(0))
          + " has gone to another host. Refresh the map of slots, and send " + operation
          + " to all masters again"));
    }
    return refuses;
  }

  private boolean scan(List<Integer> own, Words words) {
    if (!words.text(1).matches("[0-9]{1,18}")) {
      session.answer(Reply.error("ERR invalid cursor"));
      return true;
    }
    ScanCursor cursor = ScanCursor.of(Long.parseLong(words.text(1)));
    if (cursor.number() == 0) {
      return beginScan(own, words);
    }
    // It may have begun on another connection, which has seen other handovers.
    String map = keyspace.mapText();
    Handovers handovers = keyspace.handovers();
    Optional<List<Integer>> shards = Stream.concat(Stream.of(handovers.version()),
            handovers.after(0).stream().map(shard -> handovers.lostAt(shard) - 1)).distinct()
        .map(known -> covered(own, handovers.after(known)))
        .filter(some -> ScanCursor.fingerprint(map, some) == cursor.map()
            && some.contains(cursor.shard())).findFirst();
    if (shards.isEmpty()) {
      session.answer(Reply.error("ERR invalid cursor: shards have moved since this SCAN began."
          + " Refresh the map of slots, and scan all masters again from 0"));
      return true;
    }
    return scanAt(cursor, shards.get(), words);
  }

  private boolean beginScan(List<Integer> own, Words words) {
    List<Integer> former = keyspace.handovers().after(client.scanFrom());
    List<Integer> shards = covered(own, former);
    if (refuses(Operation.SCAN, former, shards)) {
      return true;
    }
    long map = ScanCursor.fingerprint(keyspace.mapText(), shards);
    if (shards.isEmpty()) {
      session.answer(Reply.array(List.of(Reply.bulk("0"), Reply.array(List.of()))));
    } else if (!scanAt(new ScanCursor(map, shards.get(0), 0), shards, words)) {
      return false;
    }
    client.scanBegun();
    return true;
  }

  private boolean scanAt(ScanCursor cursor, List<Integer> shards, Words words) {
    int shard = cursor.shard();
    byte[][] arguments = words.all().subList(1, words.count()).toArray(new byte[0][]);
    arguments[0] = ("" + cursor.inner()).getBytes(StandardCharsets.US_ASCII);
    return ask(List.of(shard), KvCodec.encode(Operation.SCAN, arguments), false, replies -> {
      List<byte[]> parts = RespArrays.elements(replies.get(0));
      long inner = Long.parseLong(line(ByteBuffer.wrap(parts.get(0)), 1));
      int index = shards.indexOf(shard) + (inner > 0 ? 0 : 1);
      long next = index == shards.size() ? 0
          : new ScanCursor(cursor.map(), shards.get(index), inner).number();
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
      Keyspace.Route route = keyspace.route(shard);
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
