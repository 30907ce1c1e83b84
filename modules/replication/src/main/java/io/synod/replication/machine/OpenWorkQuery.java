package io.synod.replication.machine;

import io.synod.api.effect.Timers;
import io.synod.api.node.OpenWork;
import io.synod.peers.timing.TimerKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks the state machine for its {@link OpenWork}. Metrics matter most while it is busy, so a
 * caller then gets its last answer. At most one call is under way. Loop thread only.
 */
public final class OpenWorkQuery {
  private final Timers timers;
  private final MachineCalls calls;
  private final List<Caller> waiting = new ArrayList<>();
  private Optional<OpenWork> last = Optional.empty();
  private boolean isAsking;

  private record Caller(Consumer<OpenWork> then, Consumer<Throwable> failed) {}

  public OpenWorkQuery(Timers timers, MachineCalls calls) {
    this.timers = timers;
    this.calls = calls;
  }

  /** {@code failed} gets what {@code code} throws, or why there has never been an answer. */
  public void ask(
      FunctionCall.Code<OpenWork> code, Consumer<OpenWork> then, Consumer<Throwable> failed) {
    if (!calls.overrides(MachineRunner.Hook.OPEN_WORK)) {
      then.accept(OpenWork.NONE);
      return;
    }
    Caller caller = new Caller(then, failed);
    waiting.add(caller);
    TimerKind.DEADLINE.after(timers, Math.max(0, MachineReports.NOTABLE_NANOS - calls.lagNanos()),
        () -> answerWithoutMachine(caller));
    if (!isAsking) {
      isAsking = true;
      calls.ask(Call.of("openWork()", code, work -> {
        last = Optional.of(work);
        end(each -> each.then().accept(work));
      }).onFailure(thrown -> {
        last = Optional.empty();
        end(each -> each.failed().accept(thrown));
      }));
    }
  }

  private void answerWithoutMachine(Caller caller) {
    if (waiting.remove(caller)) {
      last.ifPresentOrElse(caller.then(), () -> caller.failed().accept(
          new MachineBusyException("openWork() has no answer yet: " + calls.describeLag())));
    }
  }

  private void end(Consumer<Caller> answer) {
    isAsking = false;
    List<Caller> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(answer);
  }
}
