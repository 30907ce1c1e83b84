package io.synod.tools.torture.fault;

import java.io.IOException;

/**
 * One kind of fault.
 *
 * @param name how users choose it
 * @param need what the machine must offer
 * @param loses which nodes forget everything if they have no disk
 * @param withChanges whether an operator may change the members or the leader meanwhile
 * @param action injects the fault, waits, and ends it
 */
public record Fault(String name, Need need, Loses loses, boolean withChanges, Action action) {
  Fault(String name, Need need, Loses loses, Action action) {
    this(name, need, loses, true, action);
  }

  /** What a fault needs besides processes. */
  public enum Need {
    NOTHING, NETWORK, REDIS, FILES, OWN_DISKS, STRACE, CLOCK_LIBRARY, ACCEPTORS, MASTER, WITNESS,
    SITES,
    /** A variant that takes the vote from a member that fails. */
    FAILOVER,
    /** The same, and a network. */
    FAILOVER_NETWORK
  }

  /** For a fault after which the service goes on only if the members have stayed the same. */
  Fault withoutChanges() {
    return new Fault(name, need, loses, false, action);
  }

  /** Whether the disk of a node does not do what it should. Only then may a node end by itself. */
  public boolean harmsDisk() {
    return need == Need.FILES || need == Need.OWN_DISKS || need == Need.STRACE;
  }

  /** Whose memory is lost. */
  public enum Loses { NOTHING, ONE_NODE, MAJORITY, ALL_NODES }

  /** Runs on the thread of the faults. When it returns, the cause is gone. */
  public interface Action {
    void run(Scene scene) throws IOException, InterruptedException;
  }
}
