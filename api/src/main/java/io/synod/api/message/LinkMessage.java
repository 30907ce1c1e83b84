package io.synod.api.message;

import io.synod.api.MayGrow;

/**
 * Messages that show whether a large message is still under way between two nodes; see
 * {@link io.synod.api.effect.Links}. Later releases may add kinds.
 */
@MayGrow
public sealed interface LinkMessage extends Message {
  /** From this node's own transport: a part of a message of that peer has arrived. */
  record Arriving() implements LinkMessage {}

  /** A part of a message of the receiver has arrived at the sender. */
  record Receiving() implements LinkMessage {}

  /**
   * Follows all earlier messages of the sender.
   *
   * @param nanos the monotonic clock of the sender
   */
  record Probe(long nanos) implements LinkMessage {}

  /** The answer to a probe, which follows the answers to all messages before that probe. */
  record Echo(long nanos) implements LinkMessage {}
}
