package io.synod.transport.shm;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport.PeerReceiver;
import io.synod.transport.netty.NettySettings;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;

/** The channel from one peer: reads its messages from the ring. The reader's thread only. */
final class InboundRing implements MessageHandler {
  private static final int READ_AT_ONCE = 256;

  private final ShmContext context;
  private final Ring ring;
  private final NodeId from;
  private final ByteBuffer view;
  private final MessageCodec codec;
  private final PeerReceiver receiver;
  /** The part of a message that has arrived, if the message has several pieces. */
  private ByteBuffer partly;
  private String fault = "";
  private boolean open = true;

  InboundRing(ShmContext context, Ring ring, MessageCodec codec, PeerReceiver receiver) {
    this.context = context;
    this.ring = ring;
    this.from = ring.header().owner();
    this.view = ring.file().view();
    this.codec = codec;
    this.receiver = receiver;
  }

  /** Accepts the writer as a peer, or tells it why not. */
  void judge(Predicate<NodeId> known) {
    SharedFileHeader header = ring.header();
    String self = context.run().endpoint().self().name();
    String cluster = context.run().endpoint().cluster();
    if (!header.cluster().equals(cluster)) {
      refuse(SharedFileHeader.Verdict.OTHER_CLUSTER, "it belongs to cluster '" + header.cluster()
          + "', this node to cluster '" + cluster + "'");
    } else if (!header.reader().equals(self)) {
      refuse(SharedFileHeader.Verdict.NOT_ME, "it is meant for " + header.reader());
    } else if (!known.test(from)) {
      refuse(SharedFileHeader.Verdict.NOT_A_PEER, from + " is not a peer of " + self);
    } else {
      header.verdict(SharedFileHeader.Verdict.READS);
    }
  }

  private void refuse(SharedFileHeader.Verdict verdict, String why) {
    context.log()
        .warn("refuses", from, context.name() + " refuses " + ring.header().process() + ": "
            + why);
    close(verdict);
  }

  /** Checks again whether the writer may still write, and whether its file is intact. */
  void maintain(Predicate<NodeId> known) {
    if (!open) {
      return;
    }
    if (!known.test(from)) {
      refuse(SharedFileHeader.Verdict.NOT_A_PEER,
          from + " is not a peer of " + context.run().endpoint().self());
    } else if (ring.header().ended()) {
      poll();
      close(SharedFileHeader.Verdict.READS);
    } else if (!ring.inPlace()) {
      // The file was replaced by a new run of the writer, or truncated: in both cases this ring is
      // not used any more.
      close(SharedFileHeader.Verdict.BROKEN);
    }
  }

  Path path() {
    return ring.file().path();
  }

  boolean isOpen() {
    return open;
  }

  /** Delivers the available messages; returns how many pieces it has read. */
  int poll() {
    if (!open) {
      return 0;
    }
    int pieces = 1;
    long at = 0;
    try {
      at = ring.pieces().consumerPosition() % ring.pieces().capacity();
      pieces = ring.pieces().read(this, READ_AT_ONCE);
    } catch (RuntimeException | InternalError e) {
      // An invalid length, or a file that was truncated while it was mapped.
      fault = "it is damaged at offset " + (SharedFileHeader.BYTES + at) + " (" + e + ")";
    }
    if (!fault.isEmpty()) {
      context.log()
          .warn("fault", from, context.name() + " stops reading " + ring.file().path() + " of "
              + from + ": " + fault);
      close(SharedFileHeader.Verdict.BROKEN);
    }
    return pieces;
  }

  @Override
  public void onMessage(int kind, MutableDirectBuffer buffer, int index, int length) {
    if (!fault.isEmpty()) {
      return;
    }
    int at = SharedFileHeader.BYTES + index;
    if (kind == Ring.START && partly == null && length >= Integer.BYTES) {
      start(buffer.getInt(index), at + Integer.BYTES, length - Integer.BYTES);
    } else if (kind == Ring.MORE && partly != null && length <= partly.remaining()) {
      more(at, length);
    } else {
      fault = "a piece of kind " + kind + " and " + length + " bytes is not expected there";
    }
  }

  private void start(int total, int at, int length) {
    if (total > context.maxFrame()) {
      fault = "it announces a message of " + total + " bytes, but " + NettySettings.MAX_FRAME.key()
          + " = "
          + context.maxFrame();
    } else if (total < length) {
      fault = "it announces a message of " + total + " bytes but sends " + length;
    } else if (total == length) {
      deliver(piece(at, length));
    } else {
      partly = ByteBuffer.allocate(total).put(piece(at, length));
    }
  }

  private void more(int at, int length) {
    partly.put(piece(at, length));
    if (!partly.hasRemaining()) {
      ByteBuffer whole = partly.flip();
      partly = null;
      deliver(whole);
    }
  }

  private ByteBuffer piece(int at, int length) {
    return view.clear().position(at).limit(at + length);
  }

  private void deliver(ByteBuffer bytes) {
    Message message;
    try {
      message = codec.decode(bytes);
    } catch (MessageCodec.MalformedException e) {
      fault = "it sends an invalid message: " + e.getMessage();
      return;
    }
    receiver.onMessage(from, message);
  }

  /** Stops reading; the writer sees the verdict. */
  void close(SharedFileHeader.Verdict verdict) {
    if (open) {
      open = false;
      ring.close(verdict);
    }
  }
}
