package io.synod.transport.shm;

import io.synod.api.model.NodeId;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport.PeerReceiver;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
      for (Path ring : directory.rings()) {
        if (reading.stream().noneMatch(open -> open.path().equals(ring))) {
          look(ring, known);
        }
      }
    } catch (IOException e) {
      context.log().warn("mailbox", "", context.name() + " cannot read its mailbox: "
          + ListenerDirectory.why(e));
    }
  }

  /** Only the header tells whether a ring is new: it may have the inode of a deleted one. */
  private void look(Path path, Predicate<NodeId> known) {
    try {
      Ring ring = Ring.open(path, MappedFile.key(path));
      if (ring.header().readerRun() == context.run().number()
          && ring.header().verdict() == SharedFileHeader.Verdict.NONE) {
        InboundRing inboundRing = new InboundRing(context, ring, codec, receiver);
        reading.add(inboundRing);
        inboundRing.judge(known);
      } else {
        // The ring is finished, or belongs to an earlier run of this node. Its writer notices that.
        ring.close();
      }
    } catch (NoSuchFileException e) {
      return; // the writer has removed the file in the meantime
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
