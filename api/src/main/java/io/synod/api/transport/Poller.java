package io.synod.api.transport;

/**
 * Lets the loop of a node read and write the connections to its peers on its own thread. A message
 * then needs no other thread between the socket and the algorithms, which saves two thread
 * switches. See {@link Transport#poller}.
 */
public interface Poller {
  /**
   * Gives the messages that have arrived to the {@link Transport.PeerReceiver}, and continues to
   * send. If there is nothing to do, it blocks until there is, or until {@link #wakeUp} is called.
   * It may also return earlier. The loop calls it between any two turns.
   *
   * @param waitNanos the longest time to block; 0 does not block, and any larger value is allowed
   */
  void poll(long waitNanos);

  /**
   * Ends the current call of {@link #poll}. If there is none, the next one does not block. May be
   * called on any thread, also after the transport is closed; does not block.
   */
  void wakeUp();
}
