package io.synod.figures;

import java.util.function.UnaryOperator;

/** The channels of one process to all n processes, itself included. Processes are 1 to n. */
public interface Channels {
  /** The number of this process. */
  int self();

  /** How many processes there are. */
  int n();

  /** "send … to p": the message may be lost, come late or more than once. */
  void send(int to, Object message);

  /** "send … to all processes". */
  default void sendToAll(Object message) {
    for (int p = 1; p <= n(); p++) {
      send(p, message);
    }
  }

  /** Wraps each message, so that several instances of an algorithm can share these channels. */
  default Channels wrapping(UnaryOperator<Object> wrap) {
    Channels shared = this;
    return new Channels() {
      @Override
      public int self() {
        return shared.self();
      }

      @Override
      public int n() {
        return shared.n();
      }

      @Override
      public void send(int to, Object message) {
        shared.send(to, wrap.apply(message));
      }
    };
  }

  /** ⌈(n + 1) / 2⌉. */
  default int majority() {
    return n() / 2 + 1;
  }
}
