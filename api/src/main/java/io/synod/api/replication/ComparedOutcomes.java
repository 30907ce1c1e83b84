package io.synod.api.replication;

/** A {@link StateMachine.Context} whose node compares results and events with its peers. */
public interface ComparedOutcomes {
  /** These bytes stand for the next event of this command, or else for its result. */
  void compareNextAs(byte[] bytes);
}
