package io.synod.host.directory;

import io.synod.api.host.GroupPlacement;
import io.synod.api.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where a group belongs.
 *
 * @param copies by position; none if the group is deleted
 * @param leaving replicas that may still have data or votes which the others lack
 * @param leader the position of the preferred leader
 * @param moving whether the group has still to report that its members are {@code copies}
 * @param pinned whether an operator has chosen the hosts
 * @param degraded whether the group has suspended a member, as it does when it is busy
 * @param returnable the numbers of the leaving replicas that have the role of position 0, and are
 *     the newest at their hosts
 */
public record Layout(List<Copy> copies, List<Copy> leaving, int leader, boolean moving,
    boolean pinned, boolean degraded, GroupPlacement placement, List<Long> returnable) {
  static final Layout DELETED = new Layout(List.of(), List.of(), 0, false, false, false);

  public Layout {
    copies = List.copyOf(copies);
    leaving = List.copyOf(leaving);
    returnable = List.copyOf(returnable);
    if (leader < 0 || leader >= Math.max(1, copies.size())) {
      throw new IllegalArgumentException("no replica has the position " + leader);
    }
  }

  /** For a group that the placement service places, and whose leaving replicas cannot return. */
  public Layout(List<Copy> copies, List<Copy> leaving, int leader, boolean moving, boolean pinned,
      boolean degraded) {
    this(copies, leaving, leader, moving, pinned, degraded, GroupPlacement.AUTOMATIC, List.of());
  }

  /** All replicas, including those that leave. */
  public List<Copy> all() {
    return leaving.isEmpty() ? copies : Stream.concat(copies.stream(), leaving.stream()).toList();
  }

  public List<NodeId> hosts() {
    return copies.stream().map(Copy::host).toList();
  }

  public List<Long> numbers() {
    return copies.stream().map(Copy::number).toList();
  }

  public Copy preferred() {
    return copies.get(leader);
  }

  /** Whether the host of {@code copy} has a newer replica, which then gets the state machine. */
  public boolean isSuperseded(Copy copy) {
    return all().stream()
        .anyMatch(other -> other.host().equals(copy.host()) && other.number() > copy.number());
  }

  /** The leaving replicas that a new target may name again. */
  Stream<Copy> spares() {
    return leaving.stream().filter(copy -> returnable.contains(copy.number()));
  }

  /** The layout during a move to {@code wanted}. The other replicas leave, and some may return. */
  Layout movingTo(List<Copy> wanted, int newLeader, Predicate<Copy> mayReturn) {
    List<Copy> others = all().stream().filter(copy -> !wanted.contains(copy)).toList();
    return new Layout(wanted, others, newLeader, true, pinned, degraded, placement, others.stream()
        .filter(mayReturn)
        .filter(copy -> wanted.stream().noneMatch(kept -> kept.host().equals(copy.host())))
        .map(Copy::number).toList());
  }

  Layout settled() {
    return new Layout(copies, List.of(), leader, false, pinned, degraded, placement, List.of());
  }

  Layout ledBy(int position) {
    return new Layout(copies, leaving, position, moving, pinned, degraded, placement, returnable);
  }

  Layout placed(GroupPlacement kind, boolean isPinned) {
    return new Layout(copies, leaving, leader, moving, isPinned, degraded, kind, returnable);
  }

  Layout degraded(boolean is) {
    return new Layout(copies, leaving, leader, moving, pinned, is, placement, returnable);
  }

  void writeTo(DataOutputStream out) throws IOException {
    Wire.list(copies, Copy::writeTo, out);
    Wire.list(leaving, Copy::writeTo, out);
    out.writeByte(leader);
    out.writeBoolean(moving);
    out.writeBoolean(pinned);
    out.writeBoolean(degraded);
    Wire.placement(placement, out);
    Wire.addedList(returnable, (number, to) -> to.writeLong(number), out);
  }

  static Layout readFrom(DataInputStream in) throws IOException {
    return new Layout(Wire.list(in, Copy::readFrom), Wire.list(in, Copy::readFrom), in.readByte(),
        in.readBoolean(), in.readBoolean(), in.readBoolean(), Wire.placement(in),
        Wire.addedList(in, DataInputStream::readLong));
  }
}
