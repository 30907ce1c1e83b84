package io.synod.codec;

import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.model.ClusterId;

/** The encoding of the messages that carry the id of a cluster. */
final class ClusterMessages {
  private ClusterMessages() {}

  static void register(TypeRegistry registry) {
    registry.add(WireIds.LABELED, Labeled.class,
        (out, m) -> {
          out.writeLong(m.cluster().number());
          registry.writeInner(out, m.message());
        },
        in -> new Labeled(
            new ClusterId(in.readLong()), registry.readInner(in, Message.class, Labeled.class)));
    registry.add(WireIds.ANNOUNCE_CLUSTER, StoreCheckMessage.AnnounceCluster.class,
        (out, m) -> {
          out.writeLong(m.cluster().number());
          out.incarnation(m.store());
          out.incarnation(m.recognized());
        },
        in -> new StoreCheckMessage.AnnounceCluster(
            new ClusterId(in.readLong()), in.incarnation(), in.incarnation()));
  }
}
