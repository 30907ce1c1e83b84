package io.synod.host.directory;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A group in the directory. The entry of a deleted one stays until its name is used again, so that
 * a host that was away learns of the deletion.
 *
 * @param version of the directory when this entry last changed
 * @param founders the members of era 0
 * @param token of the request that has created it
 * @param restored whether its only founder begins with a backup
 * @param tokenFloor above the fencing tokens of earlier groups of this name; 0 for the first one
 */
public record GroupEntry(GroupId id, long version, Shape shape, List<Copy> founders, long token,
    boolean restored, Layout layout, long tokenFloor) {
  public static final GroupId MASTER = new GroupId("synod.master", 0);
  /** More members would only make the master slower. */
  public static final int MAX_MASTERS = 5;
  private static final int LEAST_MASTERS = 3;

  public GroupEntry {
    founders = List.copyOf(founders);
    if (Math.max(founders.size(), layout.copies().size()) > shape.roles().size()) {
      throw new IllegalArgumentException("the group " + id + " has more copies than roles");
    }
  }

  /** The first group of its name. */
  public GroupEntry(GroupId id, long version, Shape shape, List<Copy> founders, long token,
      boolean restored, Layout layout) {
    this(id, version, shape, founders, token, restored, layout, 0);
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

  public boolean isDeleted() {
    return layout.copies().isEmpty();
  }

  GroupEntry with(long newVersion, Layout other) {
    return new GroupEntry(id, newVersion, shape, founders, token, restored, other, tokenFloor);
  }

  /** The members that the group should have, besides passive acceptors. */
  public List<Seat> seats() {
    return IntStream.range(0, layout.copies().size())
        .mapToObj(i -> layout.copies().get(i).seat(shape.roles().get(i))).toList();
  }

  public GroupInfo info() {
    return new GroupInfo(id, shape.variant(), layout.copies().stream()
        .sorted(Comparator.comparingLong(Copy::number)).map(Copy::host).toList(),
        layout.leaving().stream().map(Copy::host).toList(), layout.preferred().host(),
        layout.moving());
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
  }

  static GroupEntry readFrom(DataInputStream in) throws IOException {
    return new GroupEntry(Wire.group(in), in.readLong(), Shape.readFrom(in),
        Wire.list(in, Copy::readFrom), in.readLong(), in.readBoolean(), Layout.readFrom(in),
        Wire.floor(in));
  }
}
