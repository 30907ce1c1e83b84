package io.synod.host.directory;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What a group keeps of its earlier shapes, once it has been given another.
 *
 * @param number of the last change; no other change or copy has it
 * @param founding the shape of era 0, from which each new replica begins
 * @param leavesMaster whether the master may still decide an era because of an earlier shape
 * @param outdated the copies that have still to restart, in this order
 * @param needsEra whether it has replaced an unsettled target without a new copy. The group may
 *     then be on target in an era that a leader is about to change to the earlier one
 */
public record Revision(
    long number, Shape founding, boolean leavesMaster, List<Outdated> outdated, boolean needsEra) {
  public Revision {
    outdated = List.copyOf(outdated);
  }

  /** The copy with that number starts with this shape until it is its turn to restart. */
  public record Outdated(long copy, Shape shape) {}

  /** Without what no longer matters in that layout. */
  Revision in(Layout layout) {
    return new Revision(number, founding, leavesMaster && layout.moving(), outdated.stream()
        .filter(one -> layout.all().stream().anyMatch(copy -> copy.number() == one.copy()))
        .toList(), needsEra && layout.moving());
  }

  Revision afterRestart() {
    return new Revision(
        number, founding, leavesMaster, outdated.subList(1, outdated.size()), needsEra);
  }

  Revision sharing(UnaryOperator<Shape> shared) {
    return new Revision(number, shared.apply(founding), leavesMaster, outdated, needsEra);
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(number);
    founding.writeTo(out);
    out.writeBoolean(leavesMaster);
    Wire.list(outdated, (one, to) -> {
      to.writeLong(one.copy());
      one.shape().writeTo(to);
    }, out);
    Wire.flag(needsEra, out);
  }

  static Revision readFrom(DataInputStream in) throws IOException {
    return new Revision(in.readLong(), Shape.readFrom(in), in.readBoolean(),
        Wire.list(in, from -> new Outdated(from.readLong(), Shape.readFrom(from))), Wire.flag(in));
  }
}
