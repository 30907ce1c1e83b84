package io.synod.runtime.node.io;

import io.synod.api.replication.StateMachine;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/**
 * What the nodes of this process have done with each instance of a state machine. It is static,
 * because two builders that get the same instance share nothing else. It keeps no instance alive.
 * Any thread.
 */
final class MachineHistories {
  static final MachineHistories OF_THIS_PROCESS = new MachineHistories();

  private final ReferenceQueue<StateMachine> collected = new ReferenceQueue<>();
  private final Map<Identity, History> histories = new HashMap<>();

  synchronized History of(StateMachine machine) {
    for (Object gone = collected.poll(); gone != null; gone = collected.poll()) {
      histories.remove(gone);
    }
    return histories.computeIfAbsent(new Identity(machine, collected), key -> new History());
  }

  /** How many nodes have changed one instance, and hashes of the first commands and results. */
  static final class History {
    static final int COMMANDS = 32;

    /** Null before the first command, because a host loads many replicas only to check them. */
    private int[] commands;
    private int[] results;
    private int known;
    private int users;

    synchronized int users() {
      return users;
    }

    /** Returns the number of the new user, from 1. */
    synchronized int addUser() {
      return ++users;
    }

    /** Whether this command, at that place of a log, has had another result before. */
    synchronized boolean contradicts(int place, int command, int result) {
      if (commands == null) {
        commands = new int[COMMANDS];
        results = new int[COMMANDS];
      }
      if (place == known) {
        commands[place] = command;
        results[place] = result;
        known++;
      }
      return commands[place] == command && results[place] != result;
    }
  }

  /** A state machine may define equality by its changing state. */
  private static final class Identity extends WeakReference<StateMachine> {
    private final int hash;

    Identity(StateMachine machine, ReferenceQueue<StateMachine> queue) {
      super(machine, queue);
      hash = System.identityHashCode(machine);
    }

    @Override
    public boolean equals(Object other) {
      return this == other
          || other instanceof Identity that && !refersTo(null) && refersTo(that.get());
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
