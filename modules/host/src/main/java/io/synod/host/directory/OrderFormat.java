package io.synod.host.directory;

import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/** The bytes of orders. They are in the log of the master, so no tag may change. */
final class OrderFormat {
  private OrderFormat() {}

  static void write(Order order, DataOutputStream out) throws IOException {
    if (order instanceof Order.Register o) {
      out.writeByte('R');
      o.host().writeTo(out);
      longs(out, o.mark(), o.token(), o.known());
      Wire.list(o.founders(), Wire::name, out);
    } else if (order instanceof Order.Mark o) {
      out.writeByte('M');
      longs(out, o.store(), o.mark());
    } else if (order instanceof Order.Create o) {
      out.writeByte('C');
      out.writeUTF(o.name());
      o.shape().writeTo(out);
      Wire.list(o.first(), Wire::name, out);
      Wire.list(o.live(), Wire::name, out);
      out.writeLong(o.token());
      out.writeBoolean(o.restored());
      Wire.floor(o.tokenFloor(), out);
      Wire.added(Wire.GROWTH, o.later(), 0, (later, to) -> to.writeInt(later), out);
      Wire.placement(o.placement(), out);
      Wire.flag(o.pins(), out);
    } else if (order instanceof Order.Define o) {
      out.writeByte('N');
      Wire.constants(o.constants(), out);
    } else if (order instanceof Order.Assign o) {
      out.writeByte('A');
      Wire.name(o.host(), out);
      out.writeLong(o.version());
      Wire.constant(o.duty(), out);
    } else if (order instanceof Order.Follow o) {
      out.writeByte('F');
      out.writeLong(o.known());
    } else if (order instanceof Order.Version) {
      out.writeByte('V');
    } else {
      writeForGroup(order, out);
    }
  }

  private static void writeForGroup(Order order, DataOutputStream out) throws IOException {
    if (order instanceof Order.Delete o) {
      begin('D', o.group(), out);
    } else if (order instanceof Order.Place o) {
      begin('P', o.group(), out);
      out.writeLong(o.version());
      Wire.list(o.hosts(), Wire::name, out);
      out.writeByte(o.renewed());
      out.writeByte(o.leader());
      out.writeBoolean(o.pins());
      Wire.addedList(o.placement().stream().toList(), Wire::placement, out);
    } else if (order instanceof Order.Unpin o) {
      begin('U', o.group(), out);
      Wire.added(Wire.GROWTH, o.version(), 0L, (number, to) -> to.writeLong(number), out);
    } else if (order instanceof Order.Resolve o) {
      begin('E', o.group(), out);
      Wire.variant(o.variant(), out);
    } else if (order instanceof Order.Reshape o) {
      begin('H', o.group(), out);
      out.writeLong(o.revision());
      o.shape().writeTo(out);
      Wire.list(o.live(), Wire::name, out);
      out.writeBoolean(o.durable());
      Wire.addedList(o.unfit(), Wire::name, out);
    } else if (order instanceof Order.Restarted o) {
      begin('T', o.group(), out);
      Wire.added(Wire.VARIANTS, o.revision(), 0L, (number, to) -> to.writeLong(number), out);
      out.writeLong(o.copy());
    } else if (order instanceof Order.Settle o) {
      begin('S', o.group(), out);
      Wire.list(o.target(), (number, to) -> to.writeLong(number), out);
    } else if (order instanceof Order.Confirm o) {
      begin('K', o.group(), out);
      Wire.list(o.target(), (number, to) -> to.writeLong(number), out);
    } else {
      Order.Swap o = (Order.Swap) order;
      begin('W', o.group(), out);
      Wire.bytes(o.expected(), out);
      Wire.bytes(o.update(), out);
    }
  }

  private static void begin(char tag, GroupId group, DataOutputStream out) throws IOException {
    out.writeByte(tag);
    Wire.group(group, out);
  }

  private static void longs(DataOutputStream out, long... values) throws IOException {
    for (long value : values) {
      out.writeLong(value);
    }
  }

  static Order read(DataInputStream in) throws IOException {
    int tag = in.readUnsignedByte();
    return switch (tag) {
      case 'R' -> new Order.Register(HostEntry.Profile.readFrom(in), in.readLong(), in.readLong(),
          in.readLong(), names(in));
      case 'M' -> new Order.Mark(in.readLong(), in.readLong());
      case 'C' -> new Order.Create(GroupId.checkedName(in.readUTF()), Shape.readFrom(in), names(in),
          names(in), in.readLong(), in.readBoolean(), Wire.floor(in),
          Wire.added(Wire.GROWTH, in, 0, DataInputStream::readInt), Wire.placement(in),
          Wire.flag(in));
      case 'N' -> new Order.Define(Wire.constants(in));
      case 'A' -> new Order.Assign(
          Wire.name(in), in.readLong(), Wire.constant(in, HostEntry.Duty.class));
      case 'F' -> new Order.Follow(in.readLong());
      case 'V' -> new Order.Version();
      case 'D' -> new Order.Delete(Wire.group(in));
      case 'P' -> new Order.Place(Wire.group(in), in.readLong(), names(in), in.readByte(),
          in.readByte(), in.readBoolean(),
          Wire.addedList(in, Wire::placement).stream().findFirst());
      case 'U' -> new Order.Unpin(
          Wire.group(in), Wire.added(Wire.GROWTH, in, 0L, DataInputStream::readLong));
      case 'E' -> new Order.Resolve(Wire.group(in), Wire.variant(in));
      case 'H' -> new Order.Reshape(Wire.group(in), in.readLong(), Shape.readFrom(in), names(in),
          in.readBoolean(), Wire.addedList(in, Wire::name));
      case 'T' -> new Order.Restarted(Wire.group(in),
          Wire.added(Wire.VARIANTS, in, 0L, DataInputStream::readLong), in.readLong());
      case 'S' -> new Order.Settle(Wire.group(in), Wire.list(in, DataInputStream::readLong));
      case 'K' -> new Order.Confirm(Wire.group(in), Wire.list(in, DataInputStream::readLong));
      case 'W' -> new Order.Swap(Wire.group(in), Wire.bytes(in), Wire.bytes(in));
      default -> throw new IOException("no order has the tag " + tag);
    };
  }

  private static List<NodeId> names(DataInputStream in) throws IOException {
    return Wire.list(in, Wire::name);
  }
}
