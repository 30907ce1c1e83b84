----------------------------- MODULE PassiveLog -----------------------------
(* ReconfigPaxos assumes that a leader can fetch the value of a deleted vote. Passive acceptors keep no log, so the disks of
   the processes must have it (DurablePrefix). Here one value is chosen, and its votes are at passive acceptors. *)
EXTENDS Integers, FiniteSets
CONSTANT Broken
VARIABLES learned, \* the processes that have the value in memory
          forced,  \* those that have it on disk
          heard,   \* for each process: those that have told it that they have the value
          votes    \* "kept", or why they are gone
vars == <<learned, forced, heard, votes>>

Processes == 1..3
Staying == {2, 3} \* the processes of the next era, if the leader 1 leaves
IsMajority(S) == 2 * Cardinality(S) > Cardinality(Processes)

Init == learned = {} /\ forced = {} /\ heard = [p \in Processes |-> {}] /\ votes = "kept"

Learn(p) == (votes = "kept" \/ learned # {}) /\ learned' = learned \cup {p} /\ UNCHANGED <<forced, heard, votes>>
Force(p) == p \in learned /\ forced' = forced \cup {p} /\ UNCHANGED <<learned, heard, votes>>
Crash(p) == learned' = (learned \ {p}) \cup forced /\ heard' = [heard EXCEPT ![p] = {}] /\ UNCHANGED <<forced, votes>>

Report(q, p) == /\ q \in IF Broken = "reportForced" THEN learned ELSE forced
                /\ heard' = [heard EXCEPT ![p] = @ \cup {q}]
                /\ UNCHANGED <<learned, forced, votes>>

Remove(why) == votes = "kept" /\ votes' = why /\ UNCHANGED <<learned, forced, heard>>
Discard(p) == (IF Broken = "discardAtAll" THEN IsMajority(heard[p]) ELSE heard[p] = Processes) /\ Remove("discarded")
Activate(p) == (IF Broken = "activateAtMajority" THEN p \in heard[p] ELSE IsMajority(heard[p])) /\ Remove("era ended")
(* The era does not wait for absent processes. Any others may count as absent, but not all that stay. *)
ActivateWithPresent(p) == \E present \in SUBSET Staying : /\ present # {} \/ Broken = "oneStays"
                                                          /\ present \cup {p} \subseteq heard[p]
                                                          /\ Remove("era ended early")
(* A full witness, or too many votes for absent processes. Any others may count as absent. *)
MakeRoom(p) == p \in (IF Broken = "roomFromOwnDisk" THEN learned ELSE heard[p]) /\ Remove("store full")

Next == \E p \in Processes : \/ Learn(p) \/ Force(p) \/ Crash(p) \/ Discard(p) \/ Activate(p) \/ MakeRoom(p)
                             \/ ActivateWithPresent(p) \/ \E q \in Processes : Report(q, p)
Spec == Init /\ [][Next]_vars

(* After a power failure one process goes on alone. It needs a majority after a change, and all after a full store
   or a change with absent processes. *)
MustGoOn(back) == CASE votes = "era ended" -> IsMajority(back) [] votes = "store full" -> back = Processes
                    [] votes = "era ended early" -> Staying \subseteq back [] OTHER -> back # {}
ValueIsFound == \A back \in SUBSET Processes : MustGoOn(back) => (votes = "kept" \/ back \cap forced # {})
=============================================================================
