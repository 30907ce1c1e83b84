package io.synod.codec;

import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;

/** Reads and writes the messages between hosts. */
final class HostMessages {
  private HostMessages() {}

  static void register(TypeRegistry registry) {
    registry.add(WireIds.HOST_HEARTBEAT, HostMessage.Heartbeat.class,
        (out, m) -> {
          out.writeInt(m.run());
          out.any(m.origin());
          out.text(m.address());
          out.any(m.masterVersion());
          out.writeBoolean(m.leadsMaster());
          out.writeBoolean(m.hearsYou());
        },
        in -> new HostMessage.Heartbeat(
            in.readInt(), in.any(), in.text(), in.any(), in.flag(), in.flag()));
    registry.add(WireIds.ENVELOPE, HostMessage.Envelope.class,
        (out, m) -> {
          out.writeInt(m.run());
          out.number(m.group());
          out.number(m.from());
          out.number(m.to());
          registry.writeInner(out, m.message());
        },
        in -> new HostMessage.Envelope(in.readInt(), in.number(), in.number(), in.number(),
            registry.readInner(in, Message.class, HostMessage.class)));
    registry.add(WireIds.MISSING, HostMessage.Missing.class,
        (out, m) -> {
          out.number(m.replica());
          out.number(m.to());
        },
        in -> new HostMessage.Missing(in.number(), in.number()));
    registry.add(WireIds.CALL, HostMessage.Call.class,
        (out, m) -> {
          out.any(m.number());
          WireEnums.CALLS.write(out, m.kind());
          out.bytes(m.bytes());
        },
        in -> new HostMessage.Call(in.any(), WireEnums.CALLS.read(in), in.bytes()));
    registry.add(WireIds.ANSWER, HostMessage.Answer.class,
        (out, m) -> {
          out.any(m.number());
          WireEnums.ANSWERS.write(out, m.status());
          out.bytes(m.bytes());
        },
        in -> new HostMessage.Answer(in.any(), WireEnums.ANSWERS.read(in), in.bytes()));
  }
}
