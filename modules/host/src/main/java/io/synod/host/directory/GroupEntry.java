package io.synod.host.directory;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A group in the directory. The entry of a deleted one stays until its name is used again, so that
 * a host that was away learns of the deletion.
 *
 * @param version of the directory when this entry last changed
 * @param founders the members of era 0
 * @param token of the request that has created it
 * @param restored whether its only founder begins with a backup
 * @param tokenFloor above the fencing tokens of earlier groups of this name; 0 for the first one
 * @param revision empty while it has its first shape
 */
public record GroupEntry(GroupId id, long version, Shape shape, List<Copy> founders, long token,
    boolean restored, Layout layout, long tokenFloor, Optional<Revision> revision) {
  public static final GroupId MASTER = new GroupId("synod.master", 0);
  /** More members would only make the master slower. */
  public static final int MAX_MASTERS = 5;
  private static final int LEAST_MASTERS = 3;

  public GroupEntry {
    founders = List.copyOf(founders);
    if (layout.copies().size() > shape.roles().size()
        || founders.size() > revision.map(Revision::founding).orElse(shape).roles().size()) {
      throw new IllegalArgumentException("the group " + id + " has more replicas than roles");
    }
  }

  /** The first group of its name. */
  public GroupEntry(GroupId id, long version, Shape shape, List<Copy> founders, long token,
      boolean restored, Layout layout) {
    this(id, version, shape, founders, token, restored, layout, 0, Optional.empty());
  }

  /** The master as these hosts found it. It grows to three copies when there are enough hosts. */
  public static GroupEntry master(List<NodeId> hosts) {
    List<Copy> copies = IntStream.range(0, Math.min(hosts.size(), MAX_MASTERS))
        .mapToObj(i -> new Copy(i + 1, hosts.get(i), Copy.ANY_STORE)).toList();
    Shape shape = new Shape("multi-paxos",
        Collections.nCopies(Math.max(LEAST_MASTERS, copies.size()), Role.ACCEPTOR), List.of(),
        false);
    return new GroupEntry(
        MASTER, 0, shape, copies, 0, false, new Layout(copies, List.of(), 0, false, false, false));
  }

  public boolean isMaster() {
    return id.equals(MASTER);
  }

  /** Whether it gets further copies when there are hosts for them. */
  public boolean isGrowing() {
    return layout.copies().size() < shape.roles().size();
  }

  /** The name of the cluster in the stores and backups of its replicas. */
  public String cluster() {
    return id.name() + "." + id.generation();
  }

  public boolean isDeleted() {
    return layout.copies().isEmpty();
  }

  GroupEntry with(long newVersion, Layout other) {
    return with(newVersion, shape, other, revision);
  }

  GroupEntry with(long newVersion, Shape newShape, Layout newLayout, Optional<Revision> changes) {
    return new GroupEntry(id, newVersion, newShape, founders, token, restored, newLayout,
        tokenFloor, changes.map(kept -> kept.in(newLayout)));
  }

  /** For a question: the group as it would be with only these of its copies. */
  public GroupEntry withOnly(List<Copy> copies) {
    return new GroupEntry(id, version, shape.resized(copies.size()), List.of(), token, restored,
        new Layout(copies, List.of(), 0, false, false, false));
  }

  /** Whether that copy, if it leaves, could later take the place of any other in the main role. */
  boolean mayReturn(Copy copy) {
    int position = layout.copies().indexOf(copy);
    return position < 0 ? layout.returnable().contains(copy.number())
        : shape.resolved().isPresent() && shape.roles().get(position) == shape.roles().get(0);
  }

  /** With another shape, or copies that an earlier target may have had, too. */
  GroupEntry revised(long number, Shape newShape, Layout wanted, List<Revision.Outdated> outdated) {
    boolean needsEra = layout.moving() && layout.all().containsAll(wanted.copies());
    return with(number, newShape, wanted,
        Optional.of(new Revision(number, founding(), usesMaster(), outdated, needsEra)));
  }

  /** The shape of era 0. */
  public Shape founding() {
    return revision.map(Revision::founding).orElse(shape);
  }

  /** Whether the master may decide one of its eras, now or when a change is complete. */
  public boolean usesMaster() {
    return shape.mastered() || revision.filter(Revision::leavesMaster).isPresent();
  }

  /** 0 while it has its first shape. */
  public long revisionNumber() {
    return revision.map(Revision::number).orElse(0L);
  }

  /** Identifies what it should become: the numbers of its copies, and that of its revision. */
  public List<Long> target() {
    return Stream.concat(layout.numbers().stream(), revision.map(Revision::number).stream())
        .toList();
  }

  /** The copies that stay and have still to restart, in their order. */
  public List<Copy> outdated() {
    return revision.isEmpty() ? List.of() : revision.get().outdated().stream()
        .flatMap(one -> layout.copies().stream().filter(copy -> copy.number() == one.copy()))
        .toList();
  }

  /** The copy whose turn it is. The members change first. */
  public Optional<Copy> restarting() {
    return layout.moving() || revision.isEmpty()
        ? Optional.empty() : outdated().stream().findFirst();
  }

  /** The shape with whose keys that copy starts now. */
  public Shape shapeOf(Copy copy) {
    return formerShapeOf(copy).filter(any -> !restarting().equals(Optional.of(copy))).orElse(shape);
  }

  Optional<Shape> formerShapeOf(Copy copy) {
    return revision.stream().flatMap(last -> last.outdated().stream())
        .filter(one -> one.copy() == copy.number()).map(Revision.Outdated::shape).findFirst();
  }

  /** The configuration that it should have after that one, in which the log decides or not. */
  public Configuration wantedAfter(Configuration last, boolean byLog) {
    List<Seat> members = revision.isPresent() ? shape.seats(layout.copies())
        : Stream.concat(seats().stream(), last.passive().stream().map(Seat::of)).toList();
    Configuration wanted = new Change.SetMembers(members).applyTo(last);
    if (shape.resolved().isPresent()) {
      ResolvedVariant variant = shape.resolved().get();
      wanted = variant.mode().map(wanted::mode).orElse(wanted).quorum(variant.quorum());
    }
    // Only present members can show that they reach the master, so new ones must join before.
    boolean later = shape.mastered() && last.ids().stream().noneMatch(wanted::mayLead);
    return revision.isEmpty() || shape.mastered() != byLog || later ? wanted
        : wanted.authority(shape.mastered() ? Authority.MASTER : Authority.LOG);
  }

  /** The members that the group should have, besides passive acceptors. */
  public List<Seat> seats() {
    return shape.processes(layout.copies());
  }

  public GroupInfo info() {
    return new GroupInfo(id, shape.label(), layout.copies().stream()
        .sorted(Comparator.comparingLong(Copy::number)).map(Copy::host).toList(),
        layout.leaving().stream().map(Copy::host).toList(), layout.preferred().host(),
        layout.moving() || restarting().isPresent(), restarting().map(Copy::host),
        layout.placement());
  }

  void writeTo(DataOutputStream out) throws IOException {
    Wire.group(id, out);
    out.writeLong(version);
    shape.writeTo(out);
    Wire.list(founders, Copy::writeTo, out);
    out.writeLong(token);
    out.writeBoolean(restored);
    layout.writeTo(out);
    Wire.floor(tokenFloor, out);
    Wire.optional(revision, Revision::writeTo, out);
  }

  static GroupEntry readFrom(DataInputStream in) throws IOException {
    return new GroupEntry(Wire.group(in), in.readLong(), Shape.readFrom(in),
        Wire.list(in, Copy::readFrom), in.readLong(), in.readBoolean(), Layout.readFrom(in),
        Wire.floor(in), Wire.optional(in, Revision::readFrom));
  }
}
