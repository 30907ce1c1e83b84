package io.synod.runtime.config;

import io.synod.api.plugin.Setting;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The configuration keys of a node itself: its identity, its members and its event loop. The keys
 * of plugins are declared by the plugins.
 */
public final class RuntimeSettings {
  /** The id of the node. */
  public static final Setting<String> NODE = Setting.text(
      "synod.node", "", "id of this node, such as n1; required");

  /** The name of the cluster, so that nodes of different clusters never talk to each other. */
  public static final Setting<String> CLUSTER = Setting.text(
      "synod.cluster", "synod", "name of the cluster; nodes and clients of another cluster are"
          + " refused");

  /** The members of era 0. */
  public static final Setting<String> MEMBERS = Setting.text(
      "synod.members", "",
      "members of the first configuration as id@host:port,…; the same on all of them. A"
          + " later node with synod.bootstrap = false needs none, or any one member;"
          + " =learner, =auxiliary or =proposer after a member gives it this role instead of"
          + " acceptor; id@disk://…, id@jdbc:… and id@s3://… are acceptors that are not"
          + " processes");

  /** The places at which this node opens passive acceptors that a change of members adds. */
  public static final Setting<String> PASSIVE_ALLOWED = Setting.text(
      "synod.passive.allowed", "",
      "places where passive acceptors may be added later, separated by commas: directories,"
          + " the host or host:port of databases and disk servers, and buckets as s3:NAME; those in"
          + " synod.members are always allowed");

  /** The address on which the node listens. */
  public static final Setting<String> LISTEN = Setting.text(
      "synod.listen", "",
      "host:port to listen on; default: the address of this node in synod.members");

  /** Whether the node tells clients the addresses of the members. */
  public static final Setting<Boolean> ADVERTISE_MEMBERS = Setting.flag(
      "synod.advertise-members", true,
      "tells Java clients the addresses of the members, so that they follow changes; switch it off"
          + " if clients cannot reach these addresses, as behind NAT");

  /** The other transport of a change. */
  public static final Setting<String> SECOND_TRANSPORT = Setting.text(
      "synod.transport.second", "",
      "a transport that the node uses besides synod.transport while a cluster changes from one to"
          + " the other; empty: none");

  /** The address of that transport. */
  public static final Setting<String> SECOND_LISTEN = Setting.text(
      "synod.transport.second-listen", "",
      "host:port on which the second transport accepts clients; default: a free port on the host"
          + " of synod.listen");

  /** The directory of the store. */
  public static final Setting<String> DATA = Setting.text(
      "synod.data", "", "directory of this node's files; required if the storage is durable");

  /** The variant: a bundle of defaults. */
  public static final Setting<String> VARIANT = new Setting<>(
      "synod.variant", String.class, Variant.DEFAULT,
      "named set of defaults for the other keys; also the name or path of a variant file, or a"
          + " mixture such as paxos+lease",
      Variant.all().stream().map(Variant::name).collect(Collectors.joining(" | ")),
      name -> !name.isEmpty()); // VariantLookup checks the rest, because it may name a file

  /** How long the loop spins: costs processor time and lowers latency. */
  public static final Setting<Duration> SPIN = Setting.duration(
      "synod.loop.spin", Duration.ZERO, Duration.ZERO, Duration.ofMillis(10),
      "how long the idle loop looks for work before it sleeps; useful only if processor cores are"
          + " idle");

  /** The limit of the loop's queue. */
  public static final Setting<Long> QUEUE_BYTES = Setting.bytes(
      "synod.loop.queue-bytes", 64L << 20, 1L << 16, 1L << 33,
      "bytes that may wait for the event loop, at most an eighth of the heap; above it messages"
          + " of peers are dropped, above half of it requests are rejected as overload;"
          + " answers that wait for clients may take another half, and those for one client an"
          + " eighth");

  /** The way out for a state machine whose class has another name now. */
  public static final Setting<String> RECOVER_WRITTEN_BY = Setting.text(
      "synod.recover.written-by", "",
      "for the recovery from a lost quorum: former classes of the state machine, with commas"
          + " between them; a store that an unrelated class has written is refused");

  /** The way out if no better store is left. */
  public static final Setting<Boolean> RECOVER_OUTVOTED = Setting.flag(
      "synod.recover.outvoted", false,
      "for the recovery from a lost quorum: also uses a state that differed from that of a"
          + " majority");

  private RuntimeSettings() {}

  /** All settings of this class. */
  public static List<Setting<?>> all() {
    return List.of(
        NODE, CLUSTER, MEMBERS, PASSIVE_ALLOWED, LISTEN, ADVERTISE_MEMBERS, SECOND_TRANSPORT,
        SECOND_LISTEN, DATA, VARIANT, SPIN, QUEUE_BYTES, RECOVER_WRITTEN_BY, RECOVER_OUTVOTED);
  }
}
