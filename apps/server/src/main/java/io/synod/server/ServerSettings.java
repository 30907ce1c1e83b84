package io.synod.server;

import io.synod.admin.http.AdminSettings;
import io.synod.api.host.GroupSpec;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.security.SecuritySettings;
import io.synod.server.shards.Shards;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The configuration keys of the server: its state, the Redis port and the admin port. */
public final class ServerSettings {
  /** Where the keys and values are. */
  public static final Setting<String> KV_STATE = Setting.choice("synod.kv.state", "heap",
      List.of("heap", "disk"),
      "where keys and values are; disk: in RocksDB, so they may be more than the heap holds. A"
          + " node can change from heap to disk, but not back");
  /** The number of shards; with some, the server is a host. */
  public static final Setting<Integer> KV_SHARDS = Setting.integer("synod.kv.shards", 0, 0,
      Shards.MAX,
      "above 0, the server is a host that speaks the Redis Cluster protocol, and the keys are"
          + " spread over so many groups; fixed for the life of the cluster");
  /** The variant of new shards. */
  public static final Setting<String> KV_SHARD_VARIANT = Setting.text("synod.kv.shard-variant",
      "multi-paxos", "the variant with which shards are created");
  /** The copies of new shards. */
  public static final Setting<Integer> KV_SHARD_COPIES = Setting.integer("synod.kv.shard-copies",
      0, 0, GroupSpec.MAX_COPIES,
      "the number of replicas with which shards are created; 0: two for vertical-paxos, otherwise"
          + " three, as soon as there are so many hosts");

  /** Whether a new cluster of hosts waits for a backup. */
  public static final Setting<Boolean> KV_RESTORE = Setting.flag("synod.kv.restore", false,
      "for new hosts that get their data from 'synod restore': they create no empty shards, and"
          + " each key gets an error until its shard is restored");
  /** The address for Redis clients. */
  public static final Setting<String> RESP_LISTEN = Setting.text("synod.resp.listen",
      "127.0.0.1:6371", "host:port for Redis clients; empty: no Redis port");
  /** The address that cluster clients are told. */
  public static final Setting<String> RESP_ANNOUNCE = Setting.text("synod.resp.announce", "",
      "with shards: host:port at which Redis clients reach this host, as behind NAT; empty:"
          + " synod.resp.listen, with the address of the host in place of 0.0.0.0");

  /** The number of threads for Redis clients. */
  public static final Setting<Integer> RESP_THREADS = Setting.integer("synod.resp.threads",
      1, 1, 64, "threads that read and write the connections of Redis clients");
  /** The limit of connections of Redis clients. */
  public static final Setting<Integer> RESP_MAX_CONNECTIONS = Setting.integer(
      "synod.resp.max-connections", 4096, 1, 1_000_000,
      "Redis clients connected at once; further ones get an error");
  /** The limit of the bytes of one request. */
  public static final Setting<Long> RESP_MAX_REQUEST = Setting.bytes("synod.resp.max-request",
      1L << 20, 1L << 10, 64L << 20,
      "largest request of a Redis client; a larger one gets an error and has no effect");
  /** The limit of unanswered requests of one connection. */
  public static final Setting<Integer> RESP_MAX_OUTSTANDING = Setting.integer(
      "synod.resp.max-outstanding", 4096, 1, 1_000_000,
      "unanswered requests of one connection; above it no more are read from it");
  /** Replies that one connection asks for at a time. */
  public static final Setting<Long> RESP_MAX_OUTPUT = Setting.bytes("synod.resp.max-output",
      1L << 20, 64L << 10, 1L << 30,
      "bytes of replies that are fetched for one connection at a time; a larger reply is fetched"
          + " alone");
  /** Memory of all connections. */
  public static final Setting<Long> RESP_MAX_MEMORY = Setting.bytes("synod.resp.max-memory",
      0, 0, 1L << 40,
      "bytes that the requests and replies of all Redis clients may take; above it clients wait,"
          + " and those that use most and do not read are disconnected; 0: an eighth of the heap");
  /** How long a request may go unanswered. */
  public static final Setting<Duration> RESP_TIMEOUT = Setting.duration("synod.resp.timeout",
      Duration.ofSeconds(5), Duration.ofMillis(50), Duration.ofMinutes(10),
      "time after which an unanswered request gets the error -TIMEOUT or -UNAVAILABLE; a write gets"
          + " a second more for each 200 kB");
  /** The time-out of a client that sends or reads too slowly. */
  public static final Setting<Duration> RESP_STALL_TIMEOUT = Setting.duration(
      "synod.resp.stall-timeout", Duration.ofSeconds(30), Duration.ofMillis(100),
      Duration.ofHours(1),
      "time for sending the rest of a request, or for fetching replies, before a client is"
          + " disconnected");
  /** How long a client may be silent. */
  public static final Setting<Duration> RESP_IDLE_TIMEOUT = Setting.duration(
      "synod.resp.idle-timeout", Duration.ofHours(1), Duration.ofMillis(100), Duration.ofDays(30),
      "time without a request after which a Redis client is disconnected");
  /** The password for Redis clients. */
  public static final Setting<String> RESP_PASSWORD = Setting.text("synod.resp.password", "",
      "password that Redis clients give with AUTH or HELLO; empty: no password");
  /** The file with the users. */
  public static final Setting<String> USERS = SecuritySettings.USERS;
  /** Where the HTTP endpoints are. */
  public static final Setting<String> ADMIN_LISTEN = Setting.text(
      AdminSettings.LISTEN.key(), "127.0.0.1:8371", AdminSettings.LISTEN.meaning());
  private ServerSettings() {}

  /** Whether {@link #KV_STATE} is {@code disk}. */
  public static boolean isOnDisk(Settings settings) {
    return settings.get(KV_STATE).equals("disk");
  }

  /** Whether the server runs as a host with shards. */
  public static boolean isHost(Settings settings) {
    return settings.get(KV_SHARDS) > 0;
  }

  /** All settings of this class. */
  public static List<Setting<?>> all() {
    return Stream.<List<Setting<?>>>of(
        List.of(RESP_LISTEN, RESP_THREADS, RESP_MAX_CONNECTIONS, RESP_MAX_REQUEST,
            RESP_MAX_OUTSTANDING, RESP_MAX_OUTPUT, RESP_MAX_MEMORY, RESP_TIMEOUT,
            RESP_STALL_TIMEOUT, RESP_IDLE_TIMEOUT, RESP_PASSWORD, USERS, ADMIN_LISTEN),
        AdminSettings.OF_PORT,
        List.of(KV_STATE, KV_SHARDS, KV_SHARD_VARIANT, KV_SHARD_COPIES, KV_RESTORE, RESP_ANNOUNCE))
        .flatMap(List::stream).toList();
  }
}
