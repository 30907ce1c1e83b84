package io.synod.testkit.mutation;

import io.synod.api.effect.Effects;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.NodeId;
import io.synod.api.register.ForwardingRegister;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.decorator.ForwardingEffects;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.NodeProcess;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Common ways to break a rule. If a change returns null, its argument is dropped. */
final class MutationPoints {
  private MutationPoints() {}

  /** Changes the messages that a node sends. */
  static UnaryOperator<Effects> sent(UnaryOperator<Message> change) {
    return effects -> new ForwardingEffects(effects) {
      @Override
      public void sendAfterSync(NodeId to, Message message) {
        Message other = change.apply(message);
        if (other != null) {
          inner.sendAfterSync(to, other);
        }
      }

      @Override
      public void sendNow(NodeId to, Message message) {
        Message other = change.apply(message);
        if (other != null) {
          inner.sendNow(to, other);
        }
      }
    };
  }

  /** Sends some messages before the records that they depend on are forced. */
  static UnaryOperator<Effects> unforced(Predicate<Message> which) {
    return effects -> new ForwardingEffects(effects) {
      @Override
      public void sendAfterSync(NodeId to, Message message) {
        if (which.test(message)) {
          inner.sendNow(to, message);
        } else {
          inner.sendAfterSync(to, message);
        }
      }
    };
  }

  /** Changes the records that a node writes to its journal. */
  static UnaryOperator<Effects> persisted(UnaryOperator<DurableRecord> change) {
    return effects -> new ForwardingEffects(effects) {
      @Override
      public void persist(DurableRecord record) {
        DurableRecord other = change.apply(record);
        if (other != null) {
          inner.persist(other);
        }
      }
    };
  }

  /** Changes the records that a node reads from its journal at a start. */
  static UnaryOperator<NodeProcess> recovered(UnaryOperator<DurableRecord> change) {
    return process -> new ForwardingProcess(process) {
      @Override
      public void recover(DurableRecord record) {
        DurableRecord other = change.apply(record);
        if (other != null) {
          inner.recover(other);
        }
      }
    };
  }

  /** Changes the messages that a node receives. */
  static UnaryOperator<NodeProcess> received(UnaryOperator<Message> change) {
    return process -> new ForwardingProcess(process) {
      @Override
      public void onMessage(NodeId from, Message message) {
        Message other = change.apply(message);
        if (other != null) {
          inner.onMessage(from, other);
        }
      }
    };
  }

  /** Changes the answers that the proposer's register receives. */
  static UnaryOperator<RoundBasedRegister> replies(UnaryOperator<Reply> change) {
    return register -> new ForwardingRegister(register) {
      @Override
      public void onReply(NodeId from, Reply reply) {
        Reply other = change.apply(reply);
        if (other != null) {
          inner.onReply(from, other);
        }
      }
    };
  }
}
