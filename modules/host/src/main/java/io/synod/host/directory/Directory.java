package io.synod.host.directory;

import io.synod.api.format.Feature;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupPlacement;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.node.SuccessorTokens;
import io.synod.reconfig.master.MasterState;
import io.synod.reconfig.rules.Suspension;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The state machine of the master. It keeps the hosts and groups, and for each group of Vertical
 * Paxos the register with its eras. It checks each order, because the sender may know only an old
 * state. An order that is refused changes nothing.
 */
public final class Directory implements StateMachine {
  /** The constant of a cluster that has taken over the groups of another, and so their names. */
  public static final String SUCCESSOR = "synod.successor";
  /** About 150 kB of changes in one answer. */
  private static final int PAGE_GROUPS = 1_000;
  private static final byte[] NOTHING = new byte[0];

  private final LongConsumer onVersion;
  private Entries entries = new Entries();
  private StoreMarks marks = new StoreMarks();
  /** By generation. */
  private SortedMap<Long, byte[]> registers = new TreeMap<>();

  private record Image(Changes entries, List<StoreMarks.Seen> marks,
      List<Map.Entry<Long, byte[]>> registers) {
    void writeTo(DataOutputStream out) throws IOException {
      entries.writeTo(out);
      Wire.list(marks, StoreMarks.Seen::writeTo, out);
      Wire.list(registers, (register, to) -> {
        to.writeLong(register.getKey());
        Wire.bytes(register.getValue(), to);
      }, out);
    }

    static Image readFrom(DataInputStream in) throws IOException {
      return new Image(Changes.readFrom(in), Wire.list(in, StoreMarks.Seen::readFrom),
          Wire.list(in, from -> Map.entry(from.readLong(), Wire.bytes(from))));
    }
  }

  /** {@code onVersion} is told the version after each batch and each restore. */
  public Directory(LongConsumer onVersion) {
    this.onVersion = onVersion;
  }

  /** A directory for trying orders; it has these entries, and no registers. */
  public static Directory trial(Entries known) {
    Directory trial = new Directory(version -> {});
    trial.entries.merge(known.all());
    return trial;
  }

  /** Answers {@link Order.Follow} from the copy of a host, as {@link #query} would. */
  public static byte[] changesIn(Entries copy, byte[] query) {
    try {
      return Order.decode(query) instanceof Order.Follow follow ? Verdict.of(changes(copy, follow))
          : Verdict.refusal("only the placement service can answer this");
    } catch (IllegalArgumentException refusal) {
      return Verdict.refusal(refusal.getMessage());
    }
  }

  private static byte[] changes(Entries entries, Order.Follow follow) {
    return Wire.encode(entries.after(follow.known(), PAGE_GROUPS), Changes::writeTo);
  }

  public Entries entries() {
    return entries;
  }

  @Override
  public byte[] apply(Context context, ByteBuffer command) {
    try {
      Order order = Order.decode(Wire.of(command));
      // In an earlier log, a replica of an earlier release would accept that host.
      if (order instanceof Order.Register o && Feature.ENFORCED_LEVEL.isIn(context.logFormat())) {
        refuseIf(o.host().highestLevel() < context.logFormat(), "the cluster has level "
            + context.logFormat() + ", which the release of " + o.host().name() + " cannot run."
            + " Start it with the release of the others");
      }
      if (order instanceof Order.Register o && entries.host(o.host().name()).isEmpty()
          && !mayBeNew()) {
        Feature.refusalOfNames(List.of(o.host().name()), entries.level())
            .ifPresent(why -> refuseIf(true, why));
      }
      return run(order);
    } catch (IllegalArgumentException refusal) {
      throw new CommandRejectedException(refusal.getMessage());
    }
  }

  /** A new cluster gets its level only when all its founders have registered. */
  private boolean mayBeNew() {
    return entries.size() <= 1 && entries.members().stream()
        .flatMap(name -> entries.host(name).stream())
        .allMatch(host -> Feature.DOTTED_NAMES.isIn(host.profile().highestLevel()));
  }

  @Override
  public void endOfBatch(Context context) {
    onVersion.accept(entries.version());
  }

  /** Refuses with an IllegalArgumentException. */
  public byte[] run(Order order) {
    if (order instanceof Order.Register o) {
      return Wire.number(register(o) ? entries.version() : Order.Register.CATCH_UP);
    } else if (order instanceof Order.Mark o) {
      marks.reached(o.store(), o.mark());
    } else if (order instanceof Order.Create o) {
      return Wire.number(create(o).version());
    } else if (order instanceof Order.Define o) {
      require(Wire.FLOORS);
      o.constants().forEach(entries::define);
    } else if (order instanceof Order.Delete o) {
      delete(o.group());
    } else if (order instanceof Order.Place o) {
      place(o);
    } else if (order instanceof Order.Unpin o) {
      unpin(o);
    } else if (order instanceof Order.Resolve o) {
      resolve(o);
    } else if (order instanceof Order.Reshape o) {
      reshape(o);
    } else if (order instanceof Order.Restarted o) {
      restarted(o);
    } else if (order instanceof Order.Settle o) {
      settle(o);
    } else if (order instanceof Order.Assign o) {
      assign(o);
    } else if (order instanceof Order.Swap o) {
      return swap(o);
    } else {
      return answer(order);
    }
    return Wire.number(entries.version());
  }

  /** A start that has not seen the present entry of its host may be older than that entry. */
  private boolean register(Order.Register order) {
    HostEntry.Profile host = order.host();
    refuseIf(order.known() > entries.version(), "the master has forgotten changes that "
        + host.name() + " knows, so its hosts run with old or empty directories. Stop them, and"
        + " start them with their latest ones");
    int format = entries.format();
    refuseIf(!host.reads(format), host.name() + " cannot read format " + format
        + " of the directory. Start it with the release of the others");
    if (entries.host(host.name()).filter(known -> known.profile().equals(host)).isEmpty()
        && order.known() < entries.versionOf(host.name())) {
      return false;
    }
    GroupEntry master = entries.group(GroupEntry.MASTER.name())
        .orElseGet(() -> GroupEntry.master(order.founders()));
    refuseIf(master.isDeleted(), "a master needs founders");
    refuseIf(!marks.starts(host.store(), order.mark(), order.token()), "the directory of "
        + host.name() + " is an old copy, which has forgotten votes. Start the host with its latest"
        + " directory, or with an empty one");
    if (entries.origin() == 0) {
      entries.found(host.store());
    }
    Optional<HostEntry> before = entries.host(host.name());
    if (before.filter(known -> known.profile().equals(host)).isEmpty()) {
      entries.put(new HostEntry(
          host, entries.next(), before.map(HostEntry::duty).orElse(HostEntry.Duty.SERVING)));
    }
    Layout old = master.layout();
    List<Copy> bound = old.copies().stream().map(copy -> copy.isIn(host.name(), host.store())
        ? new Copy(copy.number(), copy.host(), host.store()) : copy).toList();
    if (master.version() == 0 || !bound.equals(old.copies())) {
      put(master, new Layout(bound, old.leaving(), old.leader(), old.moving(), false, false));
    }
    return true;
  }

  private GroupEntry create(Order.Create order) {
    order.shape().resolved().ifPresent(any -> require(Wire.VARIANTS));
    if (order.later() > 0) {
      require(Wire.GROWTH);
    }
    Optional<GroupEntry> last = entries.last(order.name());
    if (last.isPresent() && last.get().token() == order.token()) {
      return last.get(); // also if it is deleted: a late repetition must not bring it back
    } else if (last.isPresent() && !last.get().isDeleted()) {
      Shape shape = last.get().shape();
      // Hosts that ask at the same time may know different numbers of hosts.
      UnaryOperator<Shape> asked = order.placement() == GroupPlacement.EVERY_HOST
          ? any -> any.first(1).unresolved() : Shape::unresolved;
      boolean same = Stream.of(shape, last.get().founding()).map(asked)
          .anyMatch(asked.apply(order.shape())::equals);
      refuseIf(order.restored() || !same || last.get().isMaster(),
          "the group " + order.name() + " exists already, with " + shape.roles().size()
              + " copies of " + shape.label());
      return last.get();
    }
    long floor = tokenFloor(order, last);
    List<NodeId> hosts = new HostChoice(entries, entries.loads(), order.live()).forNewGroup(
        order.first(), order.shape().first(order.shape().roles().size() - order.later()));
    GroupId id = new GroupId(order.name(), entries.next());
    List<Copy> copies = hosts.stream().map(this::newCopy).toList();
    boolean grows = order.restored() && copies.size() > 1;
    boolean pinned = order.pins()
        || !grows && hosts.equals(order.first()) && order.placement() != GroupPlacement.EVERY_HOST;
    GroupEntry group = new GroupEntry(id, entries.next(), order.shape(),
        grows ? copies.subList(0, 1) : copies, order.token(), order.restored(),
        new Layout(copies, List.of(), 0, grows, pinned, false, order.placement(), List.of()),
        floor, Optional.empty());
    entries.put(group);
    return group;
  }

  /** The first group of a name counts from 1, unless it or its cluster continues a backup. */
  private long tokenFloor(Order.Create order, Optional<GroupEntry> last) {
    if (order.tokenFloor() == 0) {
      return 0;
    }
    require(Wire.FLOORS);
    boolean continues = order.restored() || entries.constants().containsKey(SUCCESSOR);
    return last.map(earlier -> SuccessorTokens.above(earlier.tokenFloor(), order.tokenFloor()))
        .orElse(continues ? order.tokenFloor() : 0);
  }

  /** A replica of an earlier release refuses such an order too, so all keep the same state. */
  private void require(int format) {
    List<NodeId> earlier = entries.hostsBefore(format);
    refuseIf(!earlier.isEmpty(), earlier + " have not started with this release: upgrade them");
  }

  private Copy newCopy(NodeId host) {
    return new Copy(entries.next(), host, host(host).profile().store());
  }

  private void delete(GroupId id) {
    refuseIf(id.equals(GroupEntry.MASTER), "the master cannot be deleted");
    entries.group(id.name()).filter(group -> group.id().equals(id))
        .ifPresent(group -> put(group, Layout.DELETED));
    registers.remove(id.generation());
  }

  private void place(Order.Place order) {
    GroupEntry group = group(order.group());
    refuseIf(group.version() != order.version(), "the group has changed meanwhile: try again");
    entries.put(new Relocation(entries, group, order).entry(this::newCopy));
  }

  private void unpin(Order.Unpin order) {
    require(Wire.GROWTH);
    GroupEntry group = group(order.group());
    GroupPlacement kind = group.layout().placement();
    if (group.layout().pinned() || kind == GroupPlacement.MANUAL) {
      refuseIf(group.version() != order.version(), "the group has changed meanwhile: try again");
      put(group, group.layout()
          .placed(kind == GroupPlacement.MANUAL ? GroupPlacement.AUTOMATIC : kind, false));
    }
  }

  private void resolve(Order.Resolve order) {
    require(Wire.VARIANTS);
    GroupEntry group = group(order.group());
    refuseIf(group.isMaster(), "the master has the keys of its hosts");
    if (group.shape().resolved().isEmpty()) {
      entries.put(group.with(
          entries.next(), group.shape().with(order.variant()), group.layout(), group.revision()));
    }
  }

  private void reshape(Order.Reshape order) {
    GroupEntry group = group(order.group());
    refuseIf(group.shape().resolved().isEmpty() || order.shape().resolved().isEmpty(),
        "only a resolved variant can be changed");
    if (!group.shape().equals(order.shape())) {
      refuseIf(group.revisionNumber() != order.revision(),
          "the group has changed meanwhile: try again");
      entries.put(new Reshaping(entries, group, order).entry(this::newCopy));
    }
  }

  private void restarted(Order.Restarted order) {
    GroupEntry group = group(order.group());
    if (group.revisionNumber() == order.revision()
        && group.restarting().filter(copy -> copy.number() == order.copy()).isPresent()) {
      entries.put(group.with(entries.next(), group.shape(), group.layout(),
          group.revision().map(Revision::afterRestart)));
    }
  }

  private void settle(Order.Settle order) {
    GroupEntry group = withTarget(order.group(), order.target());
    // The next leader would read the acceptors of each era from the complete one on.
    refuseIf(registers.containsKey(group.id().generation())
        && !needsOnly(group, MasterState.decode(register(group)), group.layout().copies()),
        "the master does not know yet that the last era is complete");
    if (group.layout().moving()) {
      put(group, group.layout().settled());
    }
  }

  private void assign(Order.Assign order) {
    Optional<HostEntry> known = entries.host(order.host());
    if (known.map(HostEntry::duty).orElse(HostEntry.Duty.REMOVED) == order.duty()) {
      return;
    }
    HostEntry host = host(order.host());
    refuseIf(host.version() != order.version(), "the host has changed meanwhile: try again");
    if (order.duty() == HostEntry.Duty.REMOVED) {
      entries.groups().forEach(group -> refuseIf(
          group.layout().all().stream().anyMatch(copy -> copy.host().equals(host.name())),
          host.name() + " still has a copy of " + group.id().name()
              + (group.layout().placement() == GroupPlacement.MANUAL
                  ? ": remove that with 'synod groups remove-replica'" : ": drain it first")));
    }
    entries.put(new HostEntry(host.profile(), entries.next(), order.duty()));
  }

  private byte[] swap(Order.Swap order) {
    GroupEntry group = group(order.group());
    if (Arrays.equals(register(group), order.expected())) {
      MasterState state = MasterState.decode(order.update());
      refuseIf(!needsOnly(group, state, group.layout().all()),
          "an era names a copy that is retired");
      registers.put(group.id().generation(), order.update());
      Configuration last = state.eras().configurations().get(state.eras().latestDecided());
      boolean degraded =
          last != null && last.ids().stream().anyMatch(id -> Suspension.of(last, id));
      if (degraded != group.layout().degraded()) {
        put(group, group.layout().degraded(degraded));
      }
    }
    return register(group);
  }

  /** When the log has taken over, the register only keeps its last eras for late leaders. */
  private static boolean needsOnly(GroupEntry group, MasterState state, List<Copy> copies) {
    if (group.revision().isPresent() && state.isClosed()) {
      return true;
    }
    List<NodeId> ids = copies.stream().map(Copy::id).toList();
    return state.eras().configurations().values().stream().flatMap(era -> era.members().stream())
        .allMatch(member -> !member.isProcess() || ids.contains(member.id()));
  }

  private byte[] register(GroupEntry group) {
    return registers.getOrDefault(group.id().generation(), NOTHING);
  }

  /** A query that is refused answers with its reason, because that is no failure of this code. */
  @Override
  public byte[] query(ByteBuffer query) {
    try {
      return Verdict.of(answer(Order.decode(Wire.of(query))));
    } catch (IllegalArgumentException refusal) {
      return Verdict.refusal(refusal.getMessage());
    }
  }

  private byte[] answer(Order order) {
    if (order instanceof Order.Follow o) {
      return changes(entries, o);
    } else if (order instanceof Order.Swap o) {
      return register(group(o.group()));
    } else if (order instanceof Order.Confirm o) {
      return Wire.number(withTarget(o.group(), o.target()).version());
    } else if (order instanceof Order.Version) {
      return Wire.number(entries.version());
    }
    throw new IllegalArgumentException("this order is no query");
  }

  /** A deleted group must not see an empty register, which it would take for its first one. */
  private GroupEntry group(GroupId id) {
    return entries.group(id.name()).filter(group -> group.id().equals(id))
        .orElseThrow(() -> new IllegalArgumentException("the group " + id + " is deleted"));
  }

  private GroupEntry withTarget(GroupId id, List<Long> target) {
    GroupEntry group = group(id);
    refuseIf(!group.target().equals(target), "the group has another target now");
    return group;
  }

  private HostEntry host(NodeId name) {
    return entries.host(name).orElseThrow(() -> HostChoice.unknown(name, entries));
  }

  private void put(GroupEntry group, Layout layout) {
    entries.put(group.with(entries.next(), layout));
  }

  private static void refuseIf(boolean wrong, String why) {
    if (wrong) {
      throw new IllegalArgumentException(why);
    }
  }

  @Override
  public SnapshotContent snapshot() {
    Image image = new Image(entries.all(), marks.all(), registers.entrySet().stream()
        .map(register -> Map.entry(register.getKey(), register.getValue())).toList());
    return out -> Wire.write(image, Image::writeTo, out);
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    Image image;
    try {
      image = Wire.read(snapshot, Image::readFrom);
    } catch (IllegalArgumentException e) {
      throw new IOException("the metadata is malformed: " + e.getMessage(), e);
    }
    entries = new Entries();
    entries.merge(image.entries());
    marks = new StoreMarks();
    image.marks().forEach(marks::add);
    registers = new TreeMap<>();
    image.registers().forEach(register -> registers.put(register.getKey(), register.getValue()));
    onVersion.accept(entries.version());
  }
}
