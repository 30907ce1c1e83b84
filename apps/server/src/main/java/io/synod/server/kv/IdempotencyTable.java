package io.synod.server.kv;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records which numbered commands of which clients have taken effect, and their replies. The last
 * {@value #REMEMBERED} replies of a client are kept until a day of log time after its last command;
 * of large replies only the fact is kept. Part of the replicated state and of snapshots.
 */
final class IdempotencyTable {
  /** Replies kept for one client. */
  static final int REMEMBERED = 64;
  /** Bytes of replies kept for one client, not counting the last reply. */
  private static final int REMEMBERED_BYTES = 1 << 20;
  /**
   * Memory of a client and of a reply on a 64-bit JVM, besides their bytes; the same number
   * everywhere.
   */
  private static final int CLIENT_BYTES = 320;
  private static final int REPLY_BYTES = 32;
  /** The limit of clients. */
  static final int MAX_CLIENTS = 1_000_000;

  private static final byte[] NOT_KEPT = Reply.error("ERR this command took effect earlier;"
      + " its reply was too large to be kept");
  private static final int SHARD_BITS = 8;
  private static final int MAX_NAME_LENGTH = 256;
  private static final long HOUR = 3_600_000;
  private static final long KEPT_HOURS = 24;

  /** The sequence numbers in ascending order, and their replies; deleted at {@code until}. */
  record Client(long until, long[] sequences, byte[][] replies) {}

  private record Deadline(long at, ByteArrayKey client) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      int byTime = Long.compare(at, other.at);
      return byTime != 0 ? byTime : client.compareTo(other.client);
    }
  }

  private final ShardedMap<Client> clients = new ShardedMap<>(SHARD_BITS);
  private final TreeSet<Deadline> deadlines = new TreeSet<>();
  private long bytes;

  /**
   * The reply for this number, or null if the number is new. Throws an error if the number is too
   * old.
   */
  byte[] reply(long now, ByteArrayKey name, long sequence) throws KvError {
    if (name.content().length == 0 || name.content().length > MAX_NAME_LENGTH) {
      throw new KvError("ERR a client's name is 1 to " + MAX_NAME_LENGTH + " bytes");
    }
    if (sequence < 0) {
      throw new KvError("ERR a sequence number is not negative");
    }
    Client client = live(now, name);
    if (client == null) {
      if (clients.size() >= MAX_CLIENTS) {
        throw new KvError("BUSY " + MAX_CLIENTS + " clients used ONCE within a day: not done");
      }
      return null;
    }
    int found = Arrays.binarySearch(client.sequences, sequence);
    if (found >= 0) {
      return client.replies[found];
    }
    if (sequence < client.sequences[client.sequences.length - 1]) {
      throw older(client, sequence);
    }
    return null;
  }

  /** The current record of a client, which {@link #restore} restores if the command is undone. */
  Client record(ByteArrayKey name) {
    return clients.get(name);
  }

  /** Records the reply for a number for which {@link #reply} has found none. */
  void remember(long now, ByteArrayKey name, long sequence, byte[] reply) {
    Client before = live(now, name);
    int known = before == null ? 0 : before.sequences.length;
    int from = known == REMEMBERED ? 1 : 0;
    long[] sequences = new long[known - from + 1];
    byte[][] replies = new byte[known - from + 1][];
    long size = 0;
    for (int i = known - 1; i >= from; i--) {
      size += before.replies[i].length;
      sequences[i - from] = before.sequences[i];
      replies[i - from] = size <= REMEMBERED_BYTES ? before.replies[i] : NOT_KEPT;
    }
    sequences[known - from] = sequence;
    replies[known - from] = reply;
    restore(name, new Client(until(now), sequences, replies));
  }

  private static KvError older(Client client, long sequence) {
    if (sequence > client.sequences[0] || client.sequences.length < REMEMBERED) {
      return new KvError("ERR ONCE " + sequence + " was not done and cannot be any more: "
          + "a newer number was");
    }
    return new KvError("ERR ONCE " + sequence + " is older than the " + REMEMBERED
        + " remembered ones: outcome unknown");
  }

  /** Rounded to an hour, so that the order of deadlines rarely changes. */
  private static long until(long now) {
    return (now / HOUR + 1 + KEPT_HOURS) * HOUR;
  }

  private Client live(long now, ByteArrayKey name) {
    Client client = clients.get(name);
    return client == null || client.until <= now ? null : client;
  }

  /** Removes at most {@code max} of the clients that have expired. */
  void forget(long now, int max) {
    for (int i = 0; i < max && !deadlines.isEmpty() && deadlines.first().at <= now; i++) {
      restore(deadlines.first().client, null);
    }
  }

  /** The memory of the whole table, computed in the same way at every replica. */
  long bytes() {
    return bytes;
  }

  private static long bytes(ByteArrayKey name, Client client) {
    long sum = (long) CLIENT_BYTES + name.content().length;
    for (byte[] reply : client.replies) {
      sum += REPLY_BYTES + reply.length;
    }
    return sum;
  }

  /** Sets the record of a client; null removes it. */
  void restore(ByteArrayKey name, Client after) {
    Client before = after == null ? clients.remove(name) : clients.put(name, after);
    bytes += (after == null ? 0 : bytes(name, after)) - (before == null ? 0 : bytes(name, before));
    if (before != null && after != null && before.until == after.until) {
      return;
    }
    if (before != null) {
      deadlines.remove(new Deadline(before.until, name));
    }
    if (after != null) {
      deadlines.add(new Deadline(after.until, name));
    }
  }

  /** Adds what another shard remembers of a client, whose numbers rise across all shards. */
  void merge(ByteArrayKey name, Client other) {
    Client own = Objects.requireNonNullElse(clients.get(name), other);
    TreeMap<Long, byte[]> replies = new TreeMap<>();
    for (Client client : List.of(own, other)) {
      for (int i = 0; i < client.sequences.length; i++) {
        replies.put(client.sequences[i], client.replies[i]);
      }
    }
    while (replies.size() > REMEMBERED) {
      replies.pollFirstEntry();
    }
    restore(name, new Client(Math.max(own.until, other.until),
        replies.keySet().stream().mapToLong(Long::longValue).toArray(),
        replies.values().toArray(byte[][]::new)));
  }

  ShardedMap<Client> clients() {
    return clients;
  }
}
