---------------------------- MODULE BackupHold ----------------------------
(* The backup of all groups, beside one transaction of two groups. Each group is one log, so its steps are atomic.
   There is no clock: a hold may run out, and the transaction may expire in a group, at any time. *)
CONSTANT Broken
VARIABLES record,   \* the vote or outcome that a group has stored
          applied,  \* the groups in which the part has taken effect
          expired,  \* the groups whose log time is past the expiry
          hold,     \* whether the hold lasts, and whether it is still the one that the first command made
          step,     \* how far the backup is with each group
          saved     \* the snapshots
vars == <<record, applied, expired, hold, step, saved>>

Groups == {"east", "west"}
Other(g) == CHOOSE h \in Groups : h # g
NoHold == [lasts |-> FALSE, first |-> FALSE]
State(g) == [record |-> record[g], applied |-> g \in applied]

Init == /\ record = [g \in Groups |-> "none"] /\ applied = {} /\ expired = {}
        /\ hold = [g \in Groups |-> NoHold] /\ step = [g \in Groups |-> "idle"] /\ saved = [g \in Groups |-> State(g)]

Store(g, phase) == record' = [record EXCEPT ![g] = phase]
BreakHold(g) == hold' = IF hold[g].lasts \/ Broken = "deleteEndedHold" THEN hold ELSE [hold EXCEPT ![g] = NoHold]
MayVote(g) == record[g] = "none" /\ g \notin expired
Yes == {"prepared", "committed"}

VoteYes(g) == /\ MayVote(g) /\ (~hold[g].lasts \/ Broken = "holdVotes")
              /\ Store(g, "prepared") /\ BreakHold(g) /\ UNCHANGED <<applied, expired>>
VoteNo(g) == MayVote(g) /\ Store(g, "aborted") /\ UNCHANGED <<applied, expired, hold>>
Finish(g) == /\ record[g] = "prepared" /\ ~MayVote(Other(g)) /\ UNCHANGED <<expired, hold>>
             /\ IF record[Other(g)] \in Yes THEN Store(g, "committed") /\ applied' = applied \cup {g}
                ELSE Store(g, "aborted") /\ UNCHANGED applied
Expire(g) == expired' = expired \cup {g} /\ UNCHANGED <<record, applied, hold>>
Forget(g) == /\ g \in expired /\ (~hold[g].lasts \/ Broken = "holdRecords")
             /\ record[g] = "aborted" \/ (record[g] = "committed" /\ record[Other(g)] # "prepared")
             /\ Store(g, "none") /\ BreakHold(g) /\ UNCHANGED <<applied, expired>>

Reach(g, next) == step' = [step EXCEPT ![g] = next]
Begin(g) == step[g] = "idle" /\ Reach(g, "held") /\ hold' = [hold EXCEPT ![g] = [lasts |-> TRUE, first |-> TRUE]] /\ UNCHANGED saved
RunOut(g) == hold' = [hold EXCEPT ![g].lasts = FALSE] /\ UNCHANGED <<step, saved>>
Renew(g) == step[g] # "idle" /\ hold' = [hold EXCEPT ![g].lasts = TRUE] /\ UNCHANGED <<step, saved>>
Snapshot(g) == /\ step[g] = "held" /\ (step[Other(g)] # "idle" \/ Broken = "holdAllFirst")
               /\ Reach(g, "saved") /\ saved' = [saved EXCEPT ![g] = State(g)] /\ UNCHANGED hold
(* A backup that finds another hold gets no further, like one whose host has died. *)
Release(g) == /\ step[g] = "saved" /\ step[Other(g)] \in {"saved", "done"}
              /\ hold[g].first \/ (hold[g].lasts /\ Broken = "sameHold")
              /\ Reach(g, "done") /\ hold' = [hold EXCEPT ![g] = NoHold] /\ UNCHANGED saved

Next == \E g \in Groups :
          \/ (VoteYes(g) \/ VoteNo(g) \/ Finish(g) \/ Expire(g) \/ Forget(g)) /\ UNCHANGED <<step, saved>>
          \/ (Begin(g) \/ RunOut(g) \/ Renew(g) \/ Snapshot(g) \/ Release(g)) /\ UNCHANGED <<record, applied, expired>>
Spec == Init /\ [][Next]_vars

(* After the restore, a group without a record votes no or says that the transaction has expired. *)
TakesEffect(g) == saved[g].applied \/ (saved[g].record = "prepared" /\ saved[Other(g)].record \in Yes)
WholeAfterRestore == (\A g \in Groups : step[g] = "done") => (TakesEffect("east") <=> TakesEffect("west"))
=============================================================================
