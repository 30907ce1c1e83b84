package io.synod.transport.framed;

import java.io.IOException;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * One end of a connection of a {@link FramedTransportPlugin}. Frames must arrive whole, once and in
 * order until the connection ends. Synod numbers and checksums them, and closes a connection that
 * breaks this rule. It calls {@link #send} and {@link #close} on threads of its own, and the other
 * methods on the thread that hands it the connection.
 */
public interface FrameConnection {
  /** The size of the largest frame, in bytes. Synod splits larger messages. */
  int MAX_FRAME_BYTES = 32 << 10;

  /**
   * Sends a frame. One call at a time. It may block, or queue the frame without a limit: Synod
   * sends at most 4 MiB more than the other end has read. The connection may keep the array.
   *
   * @throws IOException if the connection is broken; Synod then closes it
   */
  void send(byte[] frame) throws IOException;

  /**
   * The TLS session that has the certificate of the other end. Asked once, before the first {@link
   * #send}. If it is empty and the node or client has keys, Synod runs TLS inside the frames.
   */
  default Optional<SSLSession> tlsSession() {
    return Optional.empty();
  }

  /** The address of the other end, for the log. Asked once, before the first {@link #send}. */
  default Optional<SocketAddress> remoteAddress() {
    return Optional.empty();
  }

  /**
   * Ends the connection and frees its resources. The frames that were sent should still arrive.
   * Called exactly once, also if the other end has closed first. No {@link #send} follows, but one
   * that has blocked for a second may still run, and should then fail. It may block for a second or
   * two. Exceptions are only logged.
   */
  void close() throws Exception;

  /** Synod's side of a connection. Any thread may call it, and it neither blocks nor throws. */
  interface Receiver {
    /** The next frame; one call at a time. Synod keeps the array, so do not use it again. */
    void onFrame(byte[] frame);

    /** The connection has ended, for whatever reason. Further calls are ignored. */
    void onClosed();

    /**
     * Like {@link #onClosed}, with a cause. If TLS has refused this end, Synod then tells the
     * operator why.
     */
    void onFailed(Throwable cause);
  }
}
