package io.synod.serving.space;

import io.synod.api.replication.StateMachine;
import io.synod.replication.apply.UserCode;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineCalls;
import io.synod.replication.machine.MachineRunner.Hook;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks the state machine about commands before a node takes them. The answers keep the order of the
 * questions. Loop thread only.
 */
public final class CommandCheck {
  private final MachineCalls calls;
  private final StateMachine machine;
  private int open;

  /**
   * What the state machine says.
   *
   * @param allowed how many of the first commands the caller may submit
   * @param refusal why it may not submit the next one
   * @param freeSpace whether all commands free space; false if that was not asked
   */
  public record Verdict(int allowed, Optional<String> refusal, boolean freeSpace) {}

  public CommandCheck(MachineCalls calls, StateMachine machine) {
    this.calls = calls;
    this.machine = machine;
  }

  /** Whether commands must be {@linkplain #ask checked}, if only to stay behind earlier ones. */
  public boolean isNeeded(boolean ofClient, boolean isFull) {
    return isFull || open > 0 || ofClient && calls.overrides(Hook.IS_FOR_MEMBERS);
  }

  /** {@code late} gets the reason if the state machine has not answered in time. */
  public void ask(List<byte[]> commands, boolean ofClient, boolean isFull,
      Consumer<Verdict> then, Consumer<String> late) {
    open++;
    calls.ask(Call.of(isFull ? "freesSpace()" : "isForMembers()",
        () -> judge(commands, ofClient, isFull), verdict -> {
          open--;
          then.accept(verdict);
        }).until(calls.requestDeadline()).onFailure(failure -> {
          open--;
          late.accept(failure.getMessage());
        }));
  }

  private Verdict judge(List<byte[]> commands, boolean ofClient, boolean isFull) {
    boolean freeSpace =
        isFull && commands.stream().allMatch(each -> UserCode.freesSpace(machine, each));
    for (int i = 0; ofClient && i < commands.size(); i++) {
      Optional<String> refusal = refusalToClients(commands.get(i));
      if (refusal.isPresent()) {
        return new Verdict(i, refusal, freeSpace);
      }
    }
    return new Verdict(commands.size(), Optional.empty(), freeSpace);
  }

  private Optional<String> refusalToClients(byte[] command) {
    try {
      return machine.isForMembers(command)
          ? Optional.of("only members may submit this command") : Optional.empty();
    } catch (Throwable e) { // from user code, which must not stop the node
      return Optional.of(UserCode.threw("isForMembers()", e));
    }
  }
}
