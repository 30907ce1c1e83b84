package io.synod.typed;

import java.util.List;

/**
 * A command or query that names the parts of the state that it uses, so that leases and
 * transactions on other parts do not concern it. Any other one counts as using the whole state.
 *
 * <p>Keys are names of your choice, and form a tree: {@code users} covers {@code users/7}, and the
 * empty key covers all. A slash at the end does not count: {@code users/} is {@code users}.
 */
public interface Keyed {
  /**
   * Must cover all that it reads or changes, and depend on its fields only. Called by clients, and
   * by the state machine of each replica, where an exception counts as one of the command or query.
   */
  List<String> keys();
}
