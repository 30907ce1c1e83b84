package io.synod.transport.shm;

import io.synod.api.model.NodeId;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport.PeerReceiver;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the rings in the node's directory and reads them. The reader's thread only. */
final class RingPoller {
  private final ShmContext context;
  private final ListenerDirectory directory;
  private final MessageCodec codec;
  private final PeerReceiver receiver;
  private final List<InboundRing> reading = new ArrayList<>();
  private volatile boolean listensToAll;
  /** All files that were checked, so that each is checked only once. */
  private final Map<Path, Object> seen = new HashMap<>();

  RingPoller(ShmContext context, ListenerDirectory directory, MessageCodec codec,
      PeerReceiver receiver) {
    this.context = context;
    this.directory = directory;
    this.codec = codec;
    this.receiver = receiver;
  }

  /** Delivers the available messages; returns how many pieces it has read. */
  int poll() {
    int work = 0;
    for (int i = 0; i < reading.size(); i++) {
      work += reading.get(i).poll();
    }
    return work;
  }

  /** Whether nodes that are not peers may write, too. Any thread. */
  void listenToAll(boolean all) {
    listensToAll = all;
  }

  /** Called regularly; finds new rings, and closes those that are not used any more. */
  void maintain(long nanos, Set<NodeId> peers) {
    Predicate<NodeId> known = id -> listensToAll || peers.contains(id);
    directory.alive(nanos);
    reading.forEach(inboundRing -> inboundRing.maintain(known));
    reading.removeIf(inboundRing -> !inboundRing.isOpen());
    try {
      List<Path> rings = directory.rings();
      seen.keySet().retainAll(rings);
      for (Path ring : rings) {
        look(ring, known);
      }
    } catch (IOException e) {
      context.log().warn("mailbox", "", context.name() + " cannot read its mailbox: "
          + ListenerDirectory.why(e));
    }
  }

  private void look(Path path, Predicate<NodeId> known) {
    try {
      Object key = MappedFile.key(path);
      if (!key.equals(seen.put(path, key))) {
        Ring ring = Ring.open(path, key);
        if (ring.header().readerRun() == context.run().number()) {
          InboundRing inboundRing = new InboundRing(context, ring, codec, receiver);
          reading.add(inboundRing);
          inboundRing.judge(known);
        } else {
          // The ring belongs to an earlier run of this node: its messages are outdated, and its
          // writer will notice the new run.
          ring.close();
        }
      }
    } catch (NoSuchFileException e) {
      // The writer has removed the file in the meantime.
      seen.remove(path);
    } catch (IOException e) {
      context.log().warn("ring", path, context.name() + " does not read from a file: "
          + ListenerDirectory.why(e));
    }
  }

  void close() {
    reading.forEach(ring -> ring.close(SharedFileHeader.Verdict.NONE));
    reading.clear();
  }
}
