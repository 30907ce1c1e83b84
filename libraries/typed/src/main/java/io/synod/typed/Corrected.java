package io.synod.typed;

import io.synod.api.format.Feature;

/**
 * A command of Synod's building blocks whose rule has been corrected. The new rule holds from log
 * format 3 on, when all replicas have it. So a replica that applies its log again, or runs beside
 * an earlier release, gets the results that were acknowledged. Applications do not implement this:
 * they check {@link Context#version}.
 *
 * @param <S> the state that the command needs
 * @param <R> the result
 */
public interface Corrected<S, R> extends Command<S, R> {
  /** As {@link #apply(Object, Context)}, with the rule of the releases up to a8a64b76. */
  R applyAsBefore(S state, Context context);

  /** The command that a node submits in place of this one while the earlier rule may hold. */
  default Command<S, R> forEarlierRule() {
    return this;
  }

  /** Applies any command with the rule that belongs to this version of the log format. */
  static <S, R> R apply(Command<S, R> command, S state, Context context, int logFormat) {
    return !Feature.CORRECTED_COMMANDS.isIn(logFormat)
        && command instanceof Corrected<S, R> corrected
        ? corrected.applyAsBefore(state, context) : command.apply(state, context);
  }
}
