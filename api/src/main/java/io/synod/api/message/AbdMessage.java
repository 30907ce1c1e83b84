package io.synod.api.message;

import io.synod.api.MayGrow;
import io.synod.api.abd.Tag;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Messages of atomic registers without consensus (Attiya, Bar-Noy, Dolev).
 * <pre>
 * reader or writer --- Read  ---&gt; all --- ReadAck  ---&gt; (until a read quorum has answered)
 * reader or writer --- Write ---&gt; all --- WriteAck ---&gt; (until a write quorum has answered)
 * reader or writer that completed a tag --- Complete ---&gt; all
 * </pre>
 *
 * <p>A reader that writes back the value it has read ("propagate" in the paper) sends a Write with
 * a known tag; replicas treat it like any other Write. A node never uses the number of a request
 * again, not even after a restart, so that it can ignore late answers to requests from before the
 * restart.
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public sealed interface AbdMessage extends Message {
  /** A request to a replica. Later releases may add kinds. */
  @MayGrow
  sealed interface Request extends AbdMessage {
    /**
     * Identifies the request among all requests of one sender, including those before a restart.
     */
    long request();
  }

  /** The answer of a replica. Later releases may add kinds. */
  @MayGrow
  sealed interface Answer extends AbdMessage {
    /** The request that this message answers. */
    long request();
  }

  /** Asks for a replica's copy of a register. */
  record Read(long request, String name) implements Request {}

  /**
   * The copy, which the replica has on disk.
   *
   * @param value has no meaning if the tag is {@link Tag#NONE}
   * @param complete the highest tag that, as the replica knows, a write quorum has
   */
  record ReadAck(long request, Tag tag, byte[] value, Tag complete) implements Answer {
    @Override
    public long payloadBytes() {
      return value.length;
    }
  }

  /** Asks a replica to store this value unless it has one with a higher tag. */
  record Write(long request, String name, Tag tag, byte[] value) implements Request {
    @Override
    public long payloadBytes() {
      return value.length;
    }
  }

  /** The replica has that tag, or a higher one, on disk. */
  record WriteAck(long request) implements Answer {}

  /** A write quorum has these tags, or higher ones, on disk. Sent once, so it may be lost. */
  record Complete(Map<String, Tag> tags) implements AbdMessage {
    /** Copies the tags in the order of names. */
    public Complete {
      tags = Collections.unmodifiableMap(new TreeMap<>(tags));
    }
  }
}
