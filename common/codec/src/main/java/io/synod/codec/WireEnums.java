package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import io.synod.api.membership.DiskState;
import io.synod.api.message.ClientMessage;
import io.synod.api.message.HostMessage;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.ReplicationMessage.Skip;
import io.synod.api.message.ReplicationMessage.StateHash.HashStatus;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Role;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import java.util.List;

/**
 * The numbers of enum constants in messages. They are listed here, so that the order of constants
 * in the API may change. A test fails if a constant is missing here.
 */
final class WireEnums<E extends Enum<E>> {
  static final WireEnums<Role> ROLES =
      new WireEnums<>(List.of(
          Role.ACCEPTOR, Role.LEARNER, Role.AUXILIARY, Role.PROPOSER, Role.PASSIVE));
  static final WireEnums<ConsensusMode> CONSENSUS_MODES =
      new WireEnums<>(List.of(ConsensusMode.CLASSIC, ConsensusMode.FAST));
  static final WireEnums<ReadMode> READ_MODES =
      new WireEnums<>(List.of(
          ReadMode.LINEARIZABLE, ReadMode.STALE, ReadMode.LEASE));
  static final WireEnums<ClientMessage.Refusal.Kind> REFUSALS =
      new WireEnums<>(List.of(
          ClientMessage.Refusal.Kind.UNAVAILABLE, ClientMessage.Refusal.Kind.OVERLOADED,
          ClientMessage.Refusal.Kind.SESSION_EXPIRED, ClientMessage.Refusal.Kind.INVALID));
  static final WireEnums<ClientMessage.ChannelState.Kind> CHANNELS =
      new WireEnums<>(List.of(
          ClientMessage.ChannelState.Kind.OPEN, ClientMessage.ChannelState.Kind.NOT_HERE,
          ClientMessage.ChannelState.Kind.NO_GROUP));
  static final WireEnums<ReconfigMessage.Signal> SIGNALS =
      new WireEnums<>(List.of(
          ReconfigMessage.Signal.READY, ReconfigMessage.Signal.PROPOSE,
          ReconfigMessage.Signal.CANCEL, ReconfigMessage.Signal.CANCELLED,
          ReconfigMessage.Signal.TOO_LATE));

  static final WireEnums<DiskState> DISKS =
      new WireEnums<>(List.of(DiskState.GOOD, DiskState.FULL, DiskState.SLOW));

  static final WireEnums<Outcome.Rejected.Reason> REJECTIONS =
      new WireEnums<>(List.of(
          Outcome.Rejected.Reason.OVERLOADED, Outcome.Rejected.Reason.TOO_LARGE,
          Outcome.Rejected.Reason.UNAVAILABLE, Outcome.Rejected.Reason.CLOSED,
          Outcome.Rejected.Reason.STATE_MACHINE, Outcome.Rejected.Reason.SKIPPED));

  static final WireEnums<Skip.SkipStatus> SKIP_STATUSES =
      new WireEnums<>(List.of(
          Skip.SkipStatus.WANTED, Skip.SkipStatus.WAITS, Skip.SkipStatus.APPLIED,
          Skip.SkipStatus.SKIPPED));

  static final WireEnums<HashStatus> HASH_STATUSES = new WireEnums<>(
      List.of(HashStatus.BEHIND, HashStatus.HASHING, HashStatus.DONE, HashStatus.NONE));

  static final WireEnums<HostMessage.Call.Kind> CALLS = new WireEnums<>(List.of(
      HostMessage.Call.Kind.COMMAND, HostMessage.Call.Kind.QUERY, HostMessage.Call.Kind.LOCAL_QUERY,
      HostMessage.Call.Kind.REPORT, HostMessage.Call.Kind.AWAIT, HostMessage.Call.Kind.GONE,
      HostMessage.Call.Kind.CONSENT, HostMessage.Call.Kind.RELAY));

  static final WireEnums<HostMessage.Answer.Status> ANSWERS = new WireEnums<>(List.of(
      HostMessage.Answer.Status.DONE, HostMessage.Answer.Status.REFUSED,
      HostMessage.Answer.Status.UNKNOWN));

  private final List<E> byNumber;

  private WireEnums(List<E> byNumber) {
    this.byNumber = byNumber;
  }

  void write(WireOutput out, E constant) {
    int number = byNumber.indexOf(constant);
    if (number < 0) {
      throw new IllegalArgumentException("no number on the wire for " + constant);
    }
    out.writeByte(number);
  }

  E read(WireInput in) {
    int number = in.readByte();
    if (number < 0 || number >= byNumber.size()) {
      throw new KryoException("no constant has the number " + number);
    }
    return byNumber.get(number);
  }
}
