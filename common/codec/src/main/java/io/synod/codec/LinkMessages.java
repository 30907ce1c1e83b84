package io.synod.codec;

import io.synod.api.message.LinkMessage.Arriving;
import io.synod.api.message.LinkMessage.Echo;
import io.synod.api.message.LinkMessage.Probe;
import io.synod.api.message.LinkMessage.Receiving;
import io.synod.api.message.ReplicationMessage.AwaitForwarded;
import io.synod.api.message.ReplicationMessage.ForwardedDecided;

/** The encoding of the messages that show what is still under way. */
final class LinkMessages {
  private LinkMessages() {}

  static void register(TypeRegistry registry) {
    registry.add(WireIds.ARRIVING, Arriving.class, (out, m) -> {}, in -> new Arriving());
    registry.add(WireIds.RECEIVING, Receiving.class, (out, m) -> {}, in -> new Receiving());
    registry.add(WireIds.PROBE, Probe.class,
        (out, m) -> out.any(m.nanos()), in -> new Probe(in.any()));
    registry.add(WireIds.ECHO, Echo.class,
        (out, m) -> out.any(m.nanos()), in -> new Echo(in.any()));
    registry.add(WireIds.AWAIT_FORWARDED, AwaitForwarded.class,
        (out, m) -> out.any(m.nanos()), in -> new AwaitForwarded(in.any()));
    registry.add(WireIds.FORWARDED_DECIDED, ForwardedDecided.class,
        (out, m) -> {
          out.any(m.nanos());
          out.instance(m.index());
        },
        in -> new ForwardedDecided(in.any(), in.instance()));
  }
}
