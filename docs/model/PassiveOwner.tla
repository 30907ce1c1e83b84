---------------------------- MODULE PassiveOwner ----------------------------
(* OwnCluster.claim: the processes of two clusters have the address of one passive acceptor. It is empty, or cluster "old" has
   voted there before it had an id. Two clusters without ids cannot be told apart, so a process without one comes only after
   the acceptor has an owner, unless it has met the store. *)
CONSTANT Broken
VARIABLES owner,  \* the id at the acceptor, or "none"
          voters, \* the clusters that have voted there
          hasId,  \* the clusters whose process knows the id
          stage   \* of the process of each cluster
vars == <<owner, voters, hasId, stage>>

Clusters == {"old", "new"}
Recognizes(c) == c \in voters

Init == owner = "none" /\ voters \in {{}, {"old"}} /\ hasId = {} /\ stage = [c \in Clusters |-> "closed"]

Reach(c, next) == stage' = [stage EXCEPT ![c] = next]
IsOwn(c, id) == id = c \/ Broken = "compareIds"

LearnId(c) == c \notin hasId /\ hasId' = hasId \cup {c} /\ Reach(c, "closed") /\ UNCHANGED <<owner, voters>>

Read(c) == /\ stage[c] = "closed"
           /\ IF c \notin hasId THEN (Recognizes(c) \/ (owner # "none" /\ Broken = "recognizeWithoutId")) /\ Reach(c, "open")
              ELSE IF owner # "none" THEN IsOwn(c, owner) /\ Reach(c, "open")
              ELSE (Recognizes(c) \/ voters = {} \/ Broken = "refuseUnknownVotes") /\ Reach(c, "claiming")
           /\ UNCHANGED <<owner, voters, hasId>>

Claim(c) == /\ stage[c] = "claiming"
            /\ owner' = IF owner = "none" \/ Broken = "claimAtomically" THEN c ELSE owner
            /\ Reach(c, IF IsOwn(c, owner') THEN "open" ELSE "closed")
            /\ UNCHANGED <<voters, hasId>>

Vote(c) == stage[c] = "open" /\ voters' = voters \cup {c} /\ UNCHANGED <<owner, hasId, stage>>
Restart(c) == Reach(c, "closed") /\ UNCHANGED <<owner, voters, hasId>>

Next == \E c \in Clusters : LearnId(c) \/ Read(c) \/ Claim(c) \/ Vote(c) \/ Restart(c)
Spec == Init /\ [][Next]_vars

OneCluster == voters # Clusters
=============================================================================
