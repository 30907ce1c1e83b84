package io.synod.host.directory;

import io.synod.api.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where a group belongs.
 *
 * @param copies by position; none if the group is deleted
 * @param leaving copies that may still have data or votes which the others lack
 * @param leader the position of the preferred leader
 * @param moving whether the group has still to report that its members are {@code copies}
 * @param pinned whether an operator has chosen the hosts
 * @param degraded whether the group has suspended a member, as it does when it is busy
 */
public record Layout(List<Copy> copies, List<Copy> leaving, int leader, boolean moving,
    boolean pinned, boolean degraded) {
  static final Layout DELETED = new Layout(List.of(), List.of(), 0, false, false, false);

  public Layout {
    copies = List.copyOf(copies);
    leaving = List.copyOf(leaving);
    if (leader < 0 || leader >= Math.max(1, copies.size())) {
      throw new IllegalArgumentException("no replica has the position " + leader);
    }
  }

  /** The copies and those that leave. */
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

  /** On its way to these copies. The others leave. */
  Layout movingTo(List<Copy> wanted) {
    return new Layout(wanted, all().stream().filter(copy -> !wanted.contains(copy)).toList(), 0,
        true, pinned, degraded);
  }

  Layout settled() {
    return new Layout(copies, List.of(), leader, false, pinned, degraded);
  }

  Layout unpinned() {
    return new Layout(copies, leaving, leader, moving, false, degraded);
  }

  Layout degraded(boolean is) {
    return new Layout(copies, leaving, leader, moving, pinned, is);
  }

  void writeTo(DataOutputStream out) throws IOException {
    Wire.list(copies, Copy::writeTo, out);
    Wire.list(leaving, Copy::writeTo, out);
    out.writeByte(leader);
    out.writeBoolean(moving);
    out.writeBoolean(pinned);
    out.writeBoolean(degraded);
  }

  static Layout readFrom(DataInputStream in) throws IOException {
    return new Layout(Wire.list(in, Copy::readFrom), Wire.list(in, Copy::readFrom), in.readByte(),
        in.readBoolean(), in.readBoolean(), in.readBoolean());
  }
}
