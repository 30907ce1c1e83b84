package io.synod.serving.gateway;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.ClientMessage.Refusal;

/**
 * Tells the sampler how the measured command of a client ends. It goes by session and sequence,
 * because the listener of a later message, even of another connection, may get the outcome. Loop
 * thread only.
 */
final class SampledCommand {
  private final CommandSampler sampler;
  /** Null while no command of a client is measured. */
  private ClientMessage.Submit request;

  SampledCommand(CommandSampler sampler) {
    this.sampler = sampler;
  }

  /** The first command of a message stands for all of them. */
  void onRequest(ClientMessage message) {
    if (message instanceof ClientMessage.Submit submit && sampler.started(submit)) {
      request = submit;
    }
  }

  void onReply(ClientMessage reply) {
    if (request == null) {
      return;
    }
    if (reply instanceof ClientMessage.Result result && result.sequence() >= request.sequence()) {
      if (result.session() == request.session() && result.sequence() == request.sequence()) {
        sampler.answered(request, result.outcome());
      }
      end(result.session());
    } else if (reply instanceof Refusal refusal && !concernsOnlyLaterCommands(refusal)) {
      end(refusal.session());
    }
  }

  private boolean concernsOnlyLaterCommands(Refusal refusal) {
    return refusal.kind() == Refusal.Kind.OVERLOADED && refusal.about() > request.sequence();
  }

  /** Frees the sampler, if it waits for a command of this session. */
  void end(long session) {
    if (request != null && request.session() == session) {
      sampler.dropped(request);
      request = null;
    }
  }
}
