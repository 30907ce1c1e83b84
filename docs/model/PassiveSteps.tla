---------------------------- MODULE PassiveSteps ----------------------------
(* Two processes decide one instance with three passive acceptors, whose steps are not atomic (PassiveAcceptorProxy). Process p
   has the ballot p and proposes the value p. On a disk, each process writes its own block, and then reads the other one. A
   bucket or database has one value, which a process reads, changes, and writes if it is still the same (ConditionalAcceptor). *)
EXTENDS Integers, FiniteSets
CONSTANT Broken
VARIABLES block,    \* for each acceptor and process: the promise and the vote
          step,     \* the step that a process has begun at an acceptor, with what it has read
          proposal, \* 0 during phase 1
          answers   \* for each process: <<phase, acceptor, reported vote>>
vars == <<block, step, proposal, answers>>

Processes == {1, 2}
Disks == {"d1", "d2"}
Acceptors == Disks \cup {"bucket"}
Empty == [p \in Processes |-> [promised |-> 0, vote |-> 0]]
Idle == [phase |-> 0, read |-> Empty]

Init == /\ block = [a \in Acceptors |-> Empty]
        /\ step = [a \in Acceptors |-> [p \in Processes |-> Idle]]
        /\ proposal = [p \in Processes |-> 0]
        /\ answers = [p \in Processes |-> {}]

Phase(p) == IF proposal[p] = 0 THEN 1 ELSE 2
Answered(p, phase) == {answer[2] : answer \in {some \in answers[p] : some[1] = phase}}
Written(blocks, p, phase) == [blocks EXCEPT ![p] = [promised |-> p, vote |-> IF phase = 2 THEN proposal[p] ELSE 0]]
IsRefused(blocks, p) == blocks[3 - p].promised > p
WritesFirst(a) == a \in Disks /\ Broken # "writeThenRead"

Begin(a, p) ==
  /\ step[a][p] = Idle /\ a \notin Answered(p, Phase(p))
  /\ block' = IF WritesFirst(a) THEN [block EXCEPT ![a] = Written(@, p, Phase(p))] ELSE block
  /\ step' = [step EXCEPT ![a][p] = [phase |-> Phase(p), read |-> IF WritesFirst(a) THEN Empty ELSE block[a]]]
  /\ UNCHANGED <<proposal, answers>>

(* MergedReply. A refused vote stays on a disk, where a later leader may find it. *)
End(a, p) ==
  LET phase == step[a][p].phase
      read == IF WritesFirst(a) THEN block[a] ELSE step[a][p].read
      conflict == a \notin Disks /\ read # block[a] /\ Broken # "conditionalWrite"
      vote == IF phase = 1 /\ Broken # "mergeVotes" THEN read[3 - p].vote ELSE 0
  IN  /\ phase > 0
      /\ step' = [step EXCEPT ![a][p] = Idle]
      /\ block' = IF conflict \/ IsRefused(read, p) THEN block
                  ELSE [block EXCEPT ![a] = Written(IF a \in Disks THEN @ ELSE read, p, phase)]
      /\ answers' = IF conflict \/ phase # Phase(p) \/ (IsRefused(read, p) /\ Broken # "mergePromises") THEN answers
                    ELSE [answers EXCEPT ![p] = @ \cup {<<phase, a, vote>>}]
      /\ UNCHANGED proposal

Propose(p) ==
  LET votes == {answer[3] : answer \in answers[p]} \ {0}
  IN  /\ Cardinality(Answered(p, 1)) >= 2
      /\ proposal' = [proposal EXCEPT ![p] = IF votes = {} THEN p ELSE CHOOSE vote \in votes : TRUE]
      /\ answers' = [answers EXCEPT ![p] = {}]
      /\ UNCHANGED <<block, step>>

Next == \E p \in Processes : Propose(p) \/ \E a \in Acceptors : Begin(a, p) \/ End(a, p)
Spec == Init /\ [][Next]_vars

Agreement == (\A p \in Processes : Cardinality(Answered(p, 2)) >= 2) => proposal[1] = proposal[2]
=============================================================================
