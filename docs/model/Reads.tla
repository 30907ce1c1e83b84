------------------------------- MODULE Reads -------------------------------
(* Linearizable reads on top of ReconfigPaxos. A read may begin in any state. It is correct if no higher ballot has chosen a
   value by then, and if its leader has written all that is decided. *)
EXTENDS Scenarios

VARIABLE late \* the ballots that were overtaken before their first promise

IsOvertaken(b) == \E d \in phase1c : d.ballot > b /\ Len(Decided(d)) >= d.firstUndecided
IsCurrent(c) == ~IsOvertaken(c.ballot) /\ Len(Log) <= Len(written[c.ballot])

Asked == {p.ballot : p \in promises}
ReadInit == Init /\ late = {}
ReadNext == Next /\ late' = late \cup {b \in Asked' \ Asked : IsOvertaken(b)}
ReadSpec == ReadInit /\ [][ReadNext]_<<vars, late>>

(* LeadershipChecks.eraEnds. The leader may stay in the era for any time after the change is decided, as in the mode classic. *)
EraEnds(c) == \E i \in 1..Len(written[c.ballot]) : HasEffectAfter(written[c.ballot][i], c.era)
Serves(c) == ~IsClosed(c.ballot)

(* Promises only rise, so no other store can confirm the ballot from now on. *)
MayConfirm(c) == {a \in Stores : acceptor[a].promised <= c.ballot}
Asks(c) == Serves(c) /\ StoredByWriteQuorum(c) /\ (Holds("awaitNextEra") => ~EraEnds(c))

(* Phase2.confirmedByQuorum. A master makes eras without a write in the old one, so a read quorum could miss a new leader. *)
ConfirmedByReadQuorum ==
  \/ Scenario.hasMaster /\ Holds("askWriteQuorum")
  \/ \A c \in phase1c : (Asks(c) /\ IsReadQuorum(c.configuration, MayConfirm(c))) => IsCurrent(c)
ConfirmedByWriteQuorum == \A c \in phase1c : (Asks(c) /\ IsWriteQuorum(c.configuration, MayConfirm(c))) => IsCurrent(c)

(* A lease is granted in any ballot of this leader and era. With correct clocks, it ends before the store promises another
   leader. The current 1c need not be stored. *)
MayHaveLeased(c) ==
  {a \in MayConfirm(c) : \E d \in phase1c : d.ballot = acceptor[a].last1c /\ Leader(d.ballot) = Leader(c.ballot) /\ d.era = c.era}

(* LeaderLease.begin *)
KeepsLease(c) == Serves(c) \/ ~Holds("endLease")
Leased == \A c \in phase1c : (KeepsLease(c) /\ IsWriteQuorum(c.configuration, MayHaveLeased(c))) => IsCurrent(c)

(* The mode classic: a phase 1 confirms the reads that began before it, unless a master makes the eras. *)
ConfirmedByPhase1 == (Scenario.hasMaster /\ Holds("distrustPhase1")) \/ \A b \in late : ~IsStarted(b)

SafeWithReads == Safe /\ ConfirmedByReadQuorum /\ ConfirmedByWriteQuorum /\ Leased /\ ConfirmedByPhase1

-----------------------------------------------------------------------------
(* The second leader reads b alone, and goes on in era 1, while a still follows the first one. *)
DisjointReads ==
  World({"a", "b"}, {10, 11, 20}, 2, WriteAll({"a", "b"}), <<{Reconfigure(0, Only("b"))}, {Command("y")}>>)
=============================================================================
