package io.synod.typed;

import io.synod.api.membership.MemberGoal;
import io.synod.api.replication.CommandRejectedException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Leads from a {@link Context}, which is a plain value, to the log of this thread's command. */
final class RunningCommand {
  private static final ThreadLocal<Consumer<MemberGoal>> GOALS = new ThreadLocal<>();

  private RunningCommand() {}

  /** Runs a command whose goals go to that receiver. */
  static <R> R run(Consumer<MemberGoal> receiver, Supplier<R> command) {
    GOALS.set(receiver);
    try {
      return command.get();
    } finally {
      GOALS.set(null); // remove() would cost an allocation for each command
    }
  }

  /** The receiver for parts of transactions, which are also run on trial. */
  static void refuse(MemberGoal goal) {
    throw new CommandRejectedException("a part of a transaction cannot set a goal");
  }

  static void want(MemberGoal goal) {
    Optional.ofNullable(GOALS.get()).ifPresent(receiver -> receiver.accept(goal));
  }
}
