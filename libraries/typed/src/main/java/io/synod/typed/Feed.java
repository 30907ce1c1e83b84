package io.synod.typed;

import io.synod.api.MayGrow;
import io.synod.api.log.AppliedCommand;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.node.ClusterAccess;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The changes of one group, in their order and without a gap; see {@link StateClient#feed}. It
 * holds nothing that must be closed. For one thread at a time.
 *
 * <p>It leaves out the fields of later versions of the application. It never skips a change: at a
 * command, an event or a constant that this release lacks, it fails as {@code REFUSED}.
 */
public final class Feed {
  private static final int PAGE_BYTES = 1 << 20;

  private final Replies replies;
  private final Supplier<ClusterAccess> group;
  private Position position;

  /**
   * A command, or the parts of a transaction in this group. Later releases may add components.
   *
   * @param position from here the feed continues with the next change
   * @param timeMillis the log time, in milliseconds since 1970
   * @param command empty for a transaction, which shows only its events
   */
  @MayGrow
  public record Change(
      Position position, long timeMillis, Optional<Command<?, ?>> command, List<Object> events) {}

  /** The log after the position is gone. Begin again with {@link StateClient#copy}. */
  public static final class TruncatedException extends RequestFailedException {
    private static final long serialVersionUID = 1L;

    private TruncatedException(Position wanted, Position first) {
      super(Kind.REFUSED, "the log after " + wanted + " is gone, and begins after " + first
          + ": begin again with StateClient.copy");
    }
  }

  Feed(Types<?> types, Supplier<ClusterAccess> group, Position after) {
    this.replies = new Replies(types, (mode, least, query) -> group.get().read(mode, least, query));
    this.group = group;
    this.position = Objects.requireNonNull(after, "after");
  }

  /**
   * The next changes, about 1 MiB at most. Blocks; the list is empty if none has come within half
   * a second. After an exception the position is as before.
   *
   * @throws RequestFailedException says whether to ask again; may be a {@link TruncatedException}
   */
  public List<Change> next() throws RequestFailedException {
    LogOutcome outcome = Requests.awaitRead(group.get().readLog(position, PAGE_BYTES));
    if (outcome instanceof LogOutcome.Commands page) {
      List<Change> changes = page.commands().stream().map(this::decode)
          .filter(change -> change.command.isPresent() || !change.events.isEmpty()).toList();
      position = page.next();
      return changes;
    } else if (outcome instanceof LogOutcome.Truncated gone) {
      throw new TruncatedException(position, gone.first());
    } else if (outcome instanceof LogOutcome.Refused refused) {
      throw new QueryFailedException(false, refused.detail());
    }
    throw new QueryFailedException(true, ((LogOutcome.Unavailable) outcome).detail());
  }

  private Change decode(AppliedCommand applied) {
    try {
      return decode(replies.types(), applied);
    } catch (QueryFailedException e) {
      return Replies.await(
          replies.again(applied.position().instance(), e, () -> decode(replies.types(), applied)),
          why -> new QueryFailedException(true, why));
    }
  }

  private static Change decode(Types<?> types, AppliedCommand applied) {
    try {
      return new Change(
          applied.position(), applied.timeMillis(), types.command(applied), types.events(applied));
    } catch (IllegalArgumentException e) {
      throw Requests.causedBy(e, new QueryFailedException(false, "update this consumer, because it"
          + " cannot read the change at " + applied.position() + ": "
          + Objects.requireNonNullElse(e.getCause(), e).getMessage()));
    }
  }

  /** After all that {@link #next} has returned. Store it in one transaction with your data. */
  public Position position() {
    return position;
  }
}
