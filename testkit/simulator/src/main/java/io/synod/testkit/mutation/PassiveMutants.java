package io.synod.testkit.mutation;

import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.StoreMark;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import io.synod.passive.sharedstorage.LockTimings;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.Variants;
import java.util.List;

/** Mutants of passive acceptors: disks (Disk Paxos), witnesses and shared storage under a lease. */
final class PassiveMutants {
  private PassiveMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "disk-unread", "a process does not read the promises of others on a disk",
            "a vote counts once no higher round is read in any block (summer, figure 18)",
            parts -> parts.passiveViews(PassiveMutants::unread)).in("disk-paxos"),
        new Mutant(
            "disk-votes-unread", "a new leader does not read the votes of others on a disk",
            "read returns the value of the highest round in any block (summer, figure 18)",
            parts -> parts.passiveViews(PassiveMutants::withoutVotes)).in("disk-paxos"),
        new Mutant(
            "disk-read-first", "a process reads a disk before it writes to it, not after",
            "a process writes its block before it reads the others (summer, figure 18)",
            parts -> parts.passivesReadFirst()).in("disk-paxos"),
        new Mutant(
            "witness-unread", "a process does not see that the witness has refused its step",
            "an acceptor that has promised a higher ballot does not vote (Cheap Paxos)",
            parts -> parts.passiveViews(PassiveMutants::unread)).in(Variants.WITNESS),
        new Mutant(
            "witness-mark-unread", "a restarted node takes any mark at a witness for its own",
            "a rolled-back store never votes if a witness knows better",
            parts -> parts.process(process -> new TrustsItself(process, parts.context())))
                .in(Variants.WITNESS),
        new Mutant(
            "leased-unsettled", "a process that claims the lease for writing uses it at once",
            "a claim counts if it is still there after a delay (shared storage, Fischer)",
            parts -> parts.passiveTimes(right -> new LockTimings(
                right.write(), right.term(), right.margin(), 0, right.expiry())))
                .in("shared-storage"),
        new Mutant(
            "leased-taken-early", "a process takes over the lease for writing after half of its"
                + " term",
            "a lease is taken over only after its whole term (shared storage)",
            parts -> parts.passiveTimes(right -> new LockTimings(
                right.write(), right.term(), right.margin(), right.settling(),
                right.term() / 2))).in("shared-storage"),
        new Mutant(
            "leased-never-over", "a holder writes for ten terms of its lease",
            "a holder writes only until its term is over (shared storage)",
            parts -> parts.passiveTimes(right -> new LockTimings(
                right.write(), 10 * right.term(), right.margin(), right.settling(),
                right.expiry()))).in("shared-storage"));
  }

  /** Replaces the marks of witnesses by the last start in its own journal. */
  private static final class TrustsItself extends ForwardingProcess {
    private final NodeContext context;
    private StoreMark own = StoreMark.NONE;

    TrustsItself(NodeProcess inner, NodeContext context) {
      super(inner);
      this.context = context;
    }

    @Override
    public void recover(DurableRecord record) {
      if (record instanceof DurableRecord.RecentStarts recent) {
        recent.starts().forEach(
            start -> own = new StoreMark(start, Ballot.BOTTOM, InstanceId.NONE));
      }
      inner.recover(record);
    }

    @Override
    public void onMessage(NodeId from, Message message) {
      inner.onMessage(from,
          message instanceof Mark mark && context.initialConfiguration().isAuxiliary(from)
              ? new Mark(mark.question(), own) : message);
    }
  }

  private static MergedBlocks unread(MergedBlocks merged) {
    return new MergedBlocks(
        Ballot.BOTTOM, merged.adopted(), merged.active(), merged.firstVote(), merged.decidedBelow(),
        merged.configurations(), merged.votes());
  }

  private static MergedBlocks withoutVotes(MergedBlocks merged) {
    return new MergedBlocks(
        merged.promised(), merged.adopted(), merged.active(), merged.firstVote(),
        merged.decidedBelow(), merged.configurations(), List.of());
  }
}
