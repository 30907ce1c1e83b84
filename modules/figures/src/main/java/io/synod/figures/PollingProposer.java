package io.synod.figures;

import io.synod.figures.Answers.Ack;

/** Lampson's proposer without stable storage, beside a durable acceptor. */
final class PollingProposer implements Receiver {
  private record Poll(long nonce) {}

  private final Channels channels;
  private final Figure12RegisterWithStableStorage register;
  private final Answers polled = new Answers();

  PollingProposer(Channels channels) {
    this.channels = channels;
    register = new Figure12RegisterWithStableStorage(channels);
  }

  /**
   * Proposes above the rounds of a majority, and so above each round that has had a write. The
   * nonce must be new, so that answers from before a crash do not count.
   */
  void propose(long nonce, Object v, Register.Outcome then) {
    register.answers.forget();
    channels.sendToAll(new Poll(nonce));
    polled.await(new Poll(nonce), channels::majority, () -> {
      int next = (Integer) polled.valueOfHighest();
      int k = (next / channels.n() + 1) * channels.n() + channels.self();
      new Figure06Consensus(register).propose(k, v, then);
    });
  }

  void recover() {
    polled.forget();
    register.recover();
  }

  @Override
  public void receive(int from, Object message) {
    if (message instanceof Poll) {
      int next = Math.max(register.read, register.write);
      channels.send(from, new Ack(message, next, next));
    } else {
      polled.receive(from, message);
      register.receive(from, message);
    }
  }
}
