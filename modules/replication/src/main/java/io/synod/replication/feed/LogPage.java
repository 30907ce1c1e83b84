package io.synod.replication.feed;

import io.synod.api.effect.AppliedValue;
import io.synod.api.log.AppliedCommand;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.model.LogPoint;
import io.synod.replication.log.CommandRun;
import io.synod.replication.log.LogDigests;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Collects the commands after a position for one answer. */
final class LogPage {
  private final String cluster;
  private final Position after;
  private final List<AppliedCommand> commands = new ArrayList<>();
  private long room;
  private Position next;
  private int nextEvent;
  private long searchedBytes;

  LogPage(String cluster, Position after, int maxBytes) {
    this.cluster = cluster;
    this.after = after;
    this.room = maxBytes;
  }

  /** The answer from values that begin with the first unread instance; there is at least one. */
  LogOutcome of(Iterator<AppliedValue> values) {
    AppliedValue first = values.next();
    if (!fits(first.instance().equals(after.instance())
        ? first.point().digest() : first.digestBefore())) {
      return ofOtherHistory();
    }
    search(first);
    while (room >= 0 && values.hasNext()) {
      search(values.next());
    }
    return new LogOutcome.Commands(commands, next);
  }

  private void search(AppliedValue applied) {
    nextEvent = 0;
    searchedBytes += applied.size();
    if (!applied.commands().isEmpty()) {
      CommandRun.forEach(
          applied.value(), (index, session, sequence, payload) -> add(applied, index, payload));
    }
    if (room >= 0) {
      next = position(applied.point(), Position.END);
    }
  }

  /** The work for the answer. Even for one command, its whole value is searched. */
  long searchedBytes() {
    return searchedBytes;
  }

  /** The answer if the position is the end of the log. */
  LogOutcome atEnd(LogPoint end) {
    return fits(end.digest())
        ? new LogOutcome.Commands(commands, position(end, Position.END)) : ofOtherHistory();
  }

  private boolean fits(long digest) {
    return after.cluster().isEmpty() || LogDigests.match(after.digest(), digest);
  }

  LogOutcome ofOtherHistory() {
    return new LogOutcome.Refused("the position " + after + " is not in the log of this cluster,"
        + " which may have been created again since. Begin again with a copy of the state");
  }

  private void add(AppliedValue applied, int index, ByteBuffer payload) {
    boolean known = applied.instance().equals(after.instance()) && index <= after.index();
    if (room < 0 || known || !applied.commands().get(index)) {
      return;
    }
    byte[] bytes = new byte[payload.remaining()];
    payload.get(bytes);
    AppliedCommand command = new AppliedCommand(position(applied.point(), index),
        applied.timeMillis(), bytes, events(applied.events(), index));
    room -= command.size();
    if (room >= 0 || commands.isEmpty()) {
      commands.add(command);
      next = command.position();
    }
  }

  private List<byte[]> events(List<AppliedValue.Event> all, int index) {
    List<byte[]> own = new ArrayList<>();
    for (; nextEvent < all.size() && all.get(nextEvent).index() <= index; nextEvent++) {
      if (all.get(nextEvent).index() == index) {
        own.add(all.get(nextEvent).bytes().clone());
      }
    }
    return own;
  }

  private Position position(LogPoint point, int index) {
    return new Position(cluster, point.instance(), index, point.digest());
  }
}
