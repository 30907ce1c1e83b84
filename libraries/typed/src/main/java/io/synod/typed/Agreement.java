package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.List;

/**
 * What the {@linkplain Note notes} in the log have said.
 *
 * @param layout fixed up to the active version. The later versions are those of the last leader
 * @param replicas those that must all have announced a version before it becomes active
 * @param adopted the number of the last command that had taken effect here before the first note
 * @param highestAdopted the highest such number that any replica has reported
 */
record Agreement(Layout layout, List<String> replicas, long adopted, long highestAdopted) {
  byte[] encode() {
    Output out = new Output(256, -1);
    new Note.OfLeader(layout, replicas).writeTo(out);
    out.writeVarLong(adopted, true);
    out.writeVarLong(highestAdopted, true);
    return out.toBytes();
  }

  static Agreement readFrom(Input in) {
    Note.OfLeader leader = (Note.OfLeader) Note.readFrom(in);
    return new Agreement(
        leader.layout(), leader.replicas(), in.readVarLong(true), in.readVarLong(true));
  }

  /** Takes the replicas of a leader, and its layout unless that changes an active version. */
  Agreement next(Note.OfLeader leader, int active) {
    boolean fits = leader.layout().conflicts(layout, active).isEmpty();
    return new Agreement(
        fits ? leader.layout() : layout, leader.replicas(), adopted, highestAdopted);
  }

  Agreement next(Note.Adopted report) {
    return new Agreement(layout, replicas, adopted, Math.max(highestAdopted, report.number()));
  }

  /** Uses that object if it is equal, so that comparing with it takes no time from now on. */
  Agreement sharing(Layout own) {
    return layout.equals(own) ? new Agreement(own, replicas, adopted, highestAdopted) : this;
  }
}
