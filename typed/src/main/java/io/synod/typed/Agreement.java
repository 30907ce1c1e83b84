package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.ArrayList;
import java.util.List;

/**
 * What the leaders have written into the log.
 *
 * @param layout fixed up to the active version. The later versions are those of the last leader
 * @param replicas those that must all have announced a version before it becomes active
 */
record Agreement(Layout layout, List<String> replicas) {
  void writeTo(Output out) {
    out.writeString(layout.toString());
    out.writeVarInt(replicas.size(), true);
    replicas.forEach(out::writeString);
  }

  static Agreement readFrom(Input in) {
    Layout layout = Layout.parse(in.readString());
    List<String> replicas = new ArrayList<>();
    for (int left = in.readVarInt(true); left > 0; left--) {
      replicas.add(in.readString());
    }
    return new Agreement(layout, List.copyOf(replicas));
  }

  /** Takes the replicas of a leader, and its layout unless that changes an active version. */
  Agreement next(Agreement leader, int active) {
    boolean fits =
        leader.layout.version() >= active && leader.layout.conflicts(layout, active).isEmpty();
    return fits ? leader : new Agreement(layout, leader.replicas);
  }
}
