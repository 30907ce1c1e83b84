package io.synod.reconfig.master;

import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.reconfig.ConfigurationSource.StoreHistory;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.master.KeyCheck.Refused;
import io.synod.reconfig.master.KeyCheck.Usable;
import io.synod.reconfig.master.KeyCheck.Verdict;
import io.synod.reconfig.master.MasterCommand.Complete;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs commands of {@link MasterState} on the master's register. It computes the next state from
 * the last one that it has seen, and writes it with compare-and-set, until the register contains
 * exactly this state. A command without an effect is confirmed in the same way, so that the answer
 * is not older than the command. Between commands a member probes the master, so that its failure
 * is known before the master is needed.
 */
final class MasterClient {
  private static final long RESEND_NANOS = 2 * Durations.RESEND;
  /** An election in the master's cluster is shorter than this. */
  private static final long GRACE_NANOS = Durations.ELECTION;

  private static final String THE_MASTER = "the configuration master ";

  private final NodeContext context;
  private final MasterConnection master;
  private final ConfigurationSource known;
  private final Retransmission reminder;
  private Supplier<StoreHistory> history = () -> StoreHistory.NONE;
  private MasterValues last = MasterValues.NONE;
  private MasterRequest request;
  private Complete complete;
  /** Counts commands and answers. Only the first answer to the requests of a round is used. */
  private long round;
  /** Since when the reminder runs. */
  private long waitingSince;
  /** Why the last answer was of no use. */
  private Optional<String> refusal = Optional.empty();

  /** {@code entering}: the cluster prepares to hand over to the master. */
  private record MasterRequest(
      MasterCommand command, boolean entering, Consumer<MasterState> then) {}

  /** {@code known} has the eras that this node knows. */
  MasterClient(NodeContext context, MasterConnection master, ConfigurationSource known) {
    this.context = context;
    this.master = master;
    this.known = known;
    this.reminder = new Retransmission(
        context.timers(), context.clock(), RESEND_NANOS, Durations.COSTLY_RESEND_MAX, this::step);
  }

  /** Begins to probe the master. */
  void watch(Supplier<StoreHistory> store) {
    history = store;
    Schedule.AWAIT_MASTER.next(context.timers(), this::probe);
  }

  /** A store without a vote needs no master, and may be unable to show that the key is its own. */
  Optional<String> trouble() {
    if (!reminder.waiting() || context.clock().nanos() - waitingSince < GRACE_NANOS
        || !history.get().participates() || !isNeeded() && (request == null || isEntering())) {
      return Optional.empty();
    }
    return Optional.of(THE_MASTER + failure().or(() -> refusal).orElse("does not answer"));
  }

  private Optional<String> failure() {
    return master.failure().map(error -> "cannot be used (" + error + ")");
  }

  /** Whether the master is the authority of the active era or of the last one. */
  boolean isNeeded() {
    return !known.decidedByLog() || !known.decidedByLog(known.activeConfiguration());
  }

  private boolean isEntering() {
    return request != null && request.entering();
  }

  /** Reads the key, apart from all commands; see {@link ConfigurationSource#inspectMaster}. */
  void inspect(Ballot registered, Consumer<Optional<String>> then) {
    then.accept(Optional.of(THE_MASTER + failure().orElse("does not answer")));
    master.probe(values -> {
      Verdict verdict = check(values, true);
      if (verdict instanceof Refused refused) {
        then.accept(Optional.of(THE_MASTER + refused.why()));
      } else if (verdict instanceof Usable usable) {
        boolean same =
            registered.equals(Ballot.BOTTOM) || usable.state().highest().sameLeader(registered);
        then.accept(same ? Optional.empty() : Optional.of("the key " + master.key() + " is not the"
            + " one that the leader has written: " + MasterSettings.SERVERS.key() + " and "
            + MasterSettings.KEY.key() + " must mean the same at all nodes"));
      }
    });
  }

  /** Registers the ballot, in a new key if there is none. The caller must repeat the call. */
  void prepare(Ballot ballot, Consumer<MasterState> then) {
    ask(new MasterRequest(new MasterCommand.Register(ballot), true, then));
  }

  /** Nobody waits for the answer to the last command any more. */
  void dropRequest() {
    request = null;
    if (!hasCommand()) {
      reminder.stop();
    }
  }

  /**
   * Runs a command, and drops an earlier one that is not finished; {@code then} receives the state
   * after the command.
   */
  void ask(MasterCommand command, Consumer<MasterState> then) {
    ask(new MasterRequest(command, false, then));
  }

  private void ask(MasterRequest next) {
    boolean repeated = request != null && request.command().equals(next.command());
    request = next;
    if (repeated) {
      step(); // an answer that is under way still counts, however slow the master is
    } else {
      begin();
    }
  }

  /** Reports that an era is active; no caller waits for the answer. */
  void complete(Era era) {
    complete = new Complete(era);
    begin();
  }

  private void probe() {
    boolean participates = isNeeded() && history.get().participates();
    if (!isNeeded() && context.clock().nanos() - waitingSince >= Schedule.PROBE_MASTER.nanos()) {
      complete = null;
      request = isEntering() ? null : request;
    }
    Schedule task = participates ? Schedule.PROBE_MASTER : Schedule.AWAIT_MASTER;
    task.next(context.timers(), this::probe);
    if (participates && !reminder.waiting()) {
      begin();
    } else if (!participates && !hasCommand()) {
      reminder.stop();
    }
  }

  private boolean hasCommand() {
    return request != null || complete != null;
  }

  private void begin() {
    round++;
    if (!reminder.waiting()) {
      waitingSince = context.clock().nanos();
      refusal = Optional.empty();
    }
    reminder.stop();
    reminder.start();
    step();
  }

  private void step() {
    MasterValues update = check() instanceof Usable usable ? after(usable) : last;
    long asked = round;
    Consumer<MasterValues> then = current -> answered(asked, update, current);
    if (!hasCommand() && update.equals(last)) {
      master.probe(then);
    } else {
      master.exchange(last, update, then);
    }
  }

  private Verdict check() {
    return check(last, isEntering());
  }

  private Verdict check(MasterValues values, boolean entering) {
    return new KeyCheck(context, known, history.get(), master.key(), entering).of(values);
  }

  private MasterValues after(Usable before) {
    MasterState state = request == null ? before.state() : before.state().apply(request.command());
    state = complete == null ? state : state.apply(complete);
    return new MasterValues(state.encode(), before.owner().encode());
  }

  private void answered(long asked, MasterValues update, MasterValues current) {
    if (asked != round || !reminder.waiting()) {
      return; // late or duplicate
    }
    round++;
    last = current;
    Verdict verdict = check();
    if (verdict instanceof Refused refused) {
      refusal = Optional.of(refused.why()); // the timer will try again
    } else if (verdict instanceof Usable usable) {
      refusal = Optional.empty();
      if (update.equals(current) && after(usable).equals(current)) {
        finish(usable.state());
      } else {
        reminder.answered();
        step();
      }
    }
  }

  private void finish(MasterState state) {
    MasterRequest asked = request;
    request = null;
    complete = null;
    reminder.stop();
    if (asked != null) {
      asked.then().accept(state);
    }
  }
}
