package io.synod.reconfig.master;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.reconfig.master.MasterCommand.Complete;
import io.synod.retransmission.Retransmission;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs commands of {@link MasterState} on the master's register. It computes the next state from
 * the last one that it has seen, and writes it with compare-and-set, until the register contains
 * exactly this state. A command without an effect is confirmed in the same way, so that the answer
 * is not older than the command.
 */
final class MasterClient {
  private static final long RESEND_NANOS = Duration.ofMillis(200).toNanos();
  private static final long RESEND_MAX_NANOS = Duration.ofSeconds(2).toNanos();
  /** After this number of unanswered requests, a message is logged. */
  private static final int AWAY = 3;

  private final NodeContext context;
  private final CompareAndSetRegister cell;
  private final Configuration initial;
  private final Supplier<Era> known;
  private final Retransmission reminder;
  private byte[] last = {};
  private MasterRequest request;
  private Complete complete;
  private long attempts;
  private int resends;
  private String problem = "";

  private record MasterRequest(MasterCommand command, Consumer<MasterState> then) {}

  /**
   * {@code cell} is the master's register.
   *
   * @param known returns the highest era that this node knows to be active; the master must
   *     know it too
   */
  MasterClient(NodeContext context, CompareAndSetRegister cell, Supplier<Era> known) {
    this.context = context;
    this.cell = cell;
    this.initial = context.initialConfiguration();
    this.known = known;
    this.reminder = new Retransmission(
        context.timers(), context.clock(), RESEND_NANOS, RESEND_MAX_NANOS, this::remind);
  }

  /**
   * Runs a command, and drops an earlier one that is not finished; {@code then} receives the state
   * after the command.
   */
  void ask(MasterCommand command, Consumer<MasterState> then) {
    request = new MasterRequest(command, then);
    begin();
  }

  /** Reports that an era is active; no caller waits for the answer. */
  void complete(Era era) {
    complete = new Complete(era);
    begin();
  }

  private void begin() {
    reminder.stop();
    reminder.start();
    step();
  }

  private void remind() {
    resends++;
    if (resends == AWAY) {
      problem("it does not answer: no change of members and no new leader until it does");
    }
    step();
  }

  private void step() {
    byte[] update = seen().map(this::after).map(MasterState::encode).orElse(last);
    attempts++;
    long attempt = attempts;
    cell.compareAndSet(last, update, current -> answered(attempt, update, current));
  }

  /** The last known state; empty if it cannot be the state of this cluster's master. */
  private Optional<MasterState> seen() {
    try {
      MasterState state =
          last.length == 0 ? MasterState.initial(initial) : MasterState.decode(last);
      if (state.eras().latestDecided().compareTo(known.get()) < 0) {
        // An empty value may only mean that the register was not read yet.
        problem(last.length == 0 ? "" : "it knows of eras up to " + state.eras().latestDecided()
            + " only, but era " + known.get() + " is active: check whether it has lost its data");
        return Optional.empty();
      }
      return Optional.of(state);
    } catch (IllegalArgumentException e) {
      problem(e.getMessage());
      return Optional.empty();
    }
  }

  private MasterState after(MasterState before) {
    MasterState after = request == null ? before : before.apply(request.command());
    return complete == null ? after : after.apply(complete);
  }

  private void answered(long attempt, byte[] update, byte[] current) {
    if (attempt != attempts || request == null && complete == null) {
      return; // late or duplicate
    }
    heard();
    last = current.clone();
    Optional<MasterState> state = seen();
    if (state.isEmpty()) {
      return; // the timer will try again
    } else if (!Arrays.equals(update, current) || !after(state.get()).equals(state.get())) {
      step();
      return;
    }
    MasterRequest asked = request;
    request = null;
    complete = null;
    reminder.stop();
    if (asked != null) {
      asked.then().accept(state.get());
    }
  }

  private void heard() {
    if (resends >= AWAY) {
      problem = "";
      context.log().info("the configuration master answers again");
    }
    resends = 0;
    reminder.answered();
  }

  /** Logs a problem once. */
  private void problem(String what) {
    if (!what.isEmpty() && !what.equals(problem)) {
      problem = what;
      context.log().info("the configuration master: " + what);
    }
  }
}
