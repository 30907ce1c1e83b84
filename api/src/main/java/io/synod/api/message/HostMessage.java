package io.synod.api.message;

import io.synod.api.MayGrow;

/**
 * Messages between hosts, each of which runs replicas of many groups.
 * Later releases may add kinds.
 */
@MayGrow
public sealed interface HostMessage extends Message {
  /**
   * The sender is alive.
   *
   * @param run a random number of this start of the sender
   * @param origin names the master that the sender has joined; 0 before that
   * @param address where the sender listens, as {@code host:port}
   * @param masterVersion of the directory in the sender's replica of the master; -1 if it has none
   * @param leadsMaster whether that replica leads
   * @param hearsYou whether the receiver is alive for the sender
   */
  record Heartbeat(
      int run, long origin, String address, long masterVersion, boolean leadsMaster,
      boolean hearsYou) implements HostMessage {}

  /** A message between two replicas, which are named by their numbers, of that generation. */
  record Envelope(int run, long group, long from, long to, Message message) implements HostMessage {
    @Override
    public long payloadBytes() {
      return message.payloadBytes();
    }
  }

  /** Tells replica {@code to} that the one it wrote to is absent, stopped or stuck. */
  record Missing(long replica, long to) implements HostMessage {}

  /** A question for the receiver, or for its replica of the master. */
  record Call(long number, Kind kind, byte[] bytes) implements HostMessage {
    /** What the bytes are. Later releases may add kinds. */
    @MayGrow
    public enum Kind {
      /** A command for the master. */
      COMMAND,
      /** A query for the master, which is answered linearizably. */
      QUERY,
      /** A query for the state that the receiver's replica of the master has now. */
      LOCAL_QUERY,
      /** Asks how the receiver's replicas are. */
      REPORT,
      /** Is answered when a certain replica of the receiver knows a leader. */
      AWAIT,
      /** Asks whether the receiver no longer has a certain replica. */
      GONE,
      /** Asks a certain replica of the receiver whether its group may be deleted. */
      CONSENT,
      /** Asks for a piece of a stream of the receiver, such as the backup of a group. */
      RELAY
    }

    @Override
    public long payloadBytes() {
      return bytes.length;
    }
  }

  /**
   * The answer to a call. Unless it is {@code DONE}, the bytes are a reason in UTF-8. One with the
   * number 0 answers no call: it goes with a heartbeat. If it is {@code DONE}, it has the sender's
   * health, and otherwise the address that the sender has stored for the receiver.
   */
  record Answer(long number, Status status, byte[] bytes) implements HostMessage {
    /** How a call has ended. Later releases may add kinds. */
    @MayGrow
    public enum Status {
      DONE,
      /** It had no effect, and another try would have none. */
      REFUSED,
      /** It may have had an effect. */
      UNKNOWN
    }

    @Override
    public long payloadBytes() {
      return bytes.length;
    }
  }
}
