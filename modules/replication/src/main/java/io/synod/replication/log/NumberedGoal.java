package io.synod.replication.log;

import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A goal for the members, as entries and snapshots have it.
 *
 * @param number how often the log has set a goal. An entry counts only with the next number, so a
 *     late duplicate cannot undo a later goal
 */
public record NumberedGoal(long number, MemberGoal goal) {
  public static final NumberedGoal UNSET = new NumberedGoal(0, MemberGoal.NONE);

  public NumberedGoal next(MemberGoal later) {
    return new NumberedGoal(number + 1, later);
  }

  public void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(number);
    out.writeLong(goal.replaceAfter().toMillis());
    out.writeByte(goal.acceptors());
    out.writeByte(goal.candidates().size());
    for (Seat seat : goal.candidates()) {
      out.writeUTF(seat.toString());
    }
  }

  /** Refuses an invalid goal with an IllegalArgumentException. */
  public static NumberedGoal readFrom(DataInputStream in) throws IOException {
    long number = in.readLong();
    Duration replaceAfter = Duration.ofMillis(in.readLong());
    int acceptors = in.readByte();
    List<Seat> candidates = new ArrayList<>();
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      candidates.add(Seat.parse(in.readUTF()));
    }
    MemberGoal goal = new MemberGoal(candidates, acceptors, replaceAfter);
    goal.validationError().ifPresent(why -> {
      throw new IllegalArgumentException(why);
    });
    return new NumberedGoal(number, goal);
  }

  public byte[] entry() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(LogEntry.GOAL);
    try {
      writeTo(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reads what follows the kind of an entry; empty if it is malformed. */
  public static Optional<NumberedGoal> in(ByteBuffer fields) {
    byte[] bytes = new byte[fields.remaining()];
    fields.get(bytes);
    ByteArrayInputStream in = new ByteArrayInputStream(bytes);
    try {
      return Optional.of(readFrom(new DataInputStream(in))).filter(whole -> in.available() == 0);
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
