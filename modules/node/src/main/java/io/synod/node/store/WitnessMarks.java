package io.synod.node.store;

import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.message.StoreCheckMessage.RequestMark;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.PassiveAcceptors;
import io.synod.peers.retransmission.Retransmission;
import io.synod.peers.timing.PeriodicTask;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.ChangeSettings;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Keeps the mark of this node's store at each witness: its start, promise and durable position.
 * Witnesses are the passive auxiliaries, and all passive acceptors if this node votes beside them.
 * A witness sees no answers of the store, so the node renews the mark itself: at its start, after
 * each change of members, and every minute. Each round first reads the mark, which {@link
 * RestartCheck} compares with the store.
 *
 * <p>Why a restarted node may then continue with the witness alone:
 * <ol>
 * <li>A node whose directory is not a copy has lost nothing. It and the witness are a quorum, so
 * phase 1 finds every chosen value. The mark only decides whether the node may take part.
 * <li>A learner never continues alone, even if it does not know that it is one. A write quorum has
 * chosen that change, so its own vote or that of the witness shows it in phase 1. The node must
 * then also read the new configuration, each quorum of which contains the other node. A witness
 * that has deleted its vote says so, and the node must first learn those instances from the other.
 * <li>A mark is written only when all that it says is on the node's disk. So the latest directory
 * is not refused, and a copy that lacks a part of the mark is.
 * <li>A node replaces a mark only after it has compared it, and writes its first mark only after it
 * has passed the check without one. So a copy cannot confirm itself by a second start.
 * <li>The new start is written after the other node has answered, if it answers. So a copy that
 * only the other node recognizes leaves the mark as it is, and the latest directory can be put
 * back.
 * </ol>
 */
final class WitnessMarks {
  private final NodeContext context;
  private final Supplier<StoreMark> own;
  private final Retransmission resend;
  private final Map<NodeId, Stage> witnesses = new TreeMap<>();
  /** The witnesses that have recorded this start, in any round since the members changed. */
  private final Set<NodeId> marked = new TreeSet<>();
  private final PassiveAcceptors stores;
  private Set<NodeId> auxiliaries = Collections.emptySet();
  private long question;
  private boolean started;
  private final PeriodicTask renewal;

  /** How far the current round is at one witness. */
  private enum Stage {
    ASKED,
    /** It has no mark of this store, so it could not recognize an old copy. */
    UNMARKED,
    /** The store has everything that its mark says. */
    COMPARED,
    WRITING,
    RECORDED
  }

  /** {@code own} is what the store has when all its records are on disk. */
  WitnessMarks(NodeContext context, PassiveAcceptors stores, Supplier<StoreMark> own) {
    this.stores = stores;
    this.context = context;
    this.renewal = Schedule.RENEW_MARKS.asLongAs(
        () -> !witnesses.isEmpty(), context.timers(), this::beginRound);
    this.own = own;
    this.resend = new Retransmission(context.timers(), context.clock(), this::ask);
  }

  /** The start is persisted; answers will repeat {@code asked}. */
  void start(long asked) {
    question = asked;
    started = true;
    beginRound();
  }

  /** The members have changed; a witness may be at another place under the same id. */
  void members(Configuration configuration) {
    witnesses.clear();
    marked.clear();
    auxiliaries = configuration.auxiliaries();
    boolean votes = configuration.acceptors().contains(context.self());
    configuration.passive().stream().map(Member::id)
        .filter(id -> votes || configuration.isAuxiliary(id))
        .forEach(id -> witnesses.put(id, Stage.ASKED));
    beginRound();
  }

  private void beginRound() {
    resend.stop();
    if (!started || witnesses.isEmpty()) {
      return;
    }
    witnesses.replaceAll((id, stage) -> Stage.ASKED);
    resend.start();
    ask();
    renewal.start();
  }

  private void ask() {
    witnesses.forEach((id, stage) -> {
      if (stage != Stage.RECORDED) {
        context.effects().sendNow(id, new RequestMark(context.incarnation(), question));
      }
    });
  }

  boolean has(NodeId id) {
    return witnesses.containsKey(id);
  }

  /** The witness has this mark, and the store is not older. */
  void compared(NodeId witness, StoreMark known) {
    if (witnesses.get(witness) != Stage.RECORDED) {
      witnesses.put(
          witness, known.start().equals(StoreStart.NONE) ? Stage.UNMARKED : Stage.COMPARED);
    }
  }

  /**
   * Writes the marks that are due.
   *
   * @param confirmed whether the store has passed its check. Until then a witness without a mark
   *     gets none, because that mark would confirm an unchecked store at its next start
   */
  void record(boolean confirmed) {
    witnesses.replaceAll((id, stage) -> {
      if (stage != Stage.COMPARED && !(stage == Stage.UNMARKED && confirmed)) {
        return stage;
      }
      context.effects().sendAfterSync(id, new Mark(question, own.get()));
      return Stage.WRITING;
    });
  }

  /** The witness has the current start. */
  void recorded(NodeId witness) {
    witnesses.put(witness, Stage.RECORDED);
    marked.add(witness);
    if (witnesses.values().stream().allMatch(Stage.RECORDED::equals)) {
      resend.stop();
    }
  }

  /**
   * Whether an auxiliary that has not failed has yet to compare its mark, or to record this start.
   * Other passive acceptors hold up a start only if the quorum needs them.
   */
  boolean isAwaited() {
    return witnesses.entrySet().stream().filter(witness -> auxiliaries.contains(witness.getKey()))
        .anyMatch(witness -> witness.getValue() != Stage.RECORDED
            && witness.getValue() != Stage.UNMARKED && stores.failure(witness.getKey()).isEmpty());
  }

  /** The witnesses that count like a peer that has confirmed the store. */
  Set<NodeId> confirming() {
    return context.settings().get(ChangeSettings.WITNESS_CONFIRMS_RESTART) ? marked
        : Collections.emptySet();
  }
}
