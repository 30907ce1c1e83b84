---------------------------- MODULE WitnessMarks ----------------------------
(* A machine restarts, perhaps from an old copy of its directory, and may reach only the witness (RestartCheck, WitnessMarks).
   A directory is the set of its starts and votes, and a mark is such a set too. *)
EXTENDS Integers
CONSTANT Broken
VARIABLES memory, disk,
          other,   \* the backup; after a restore, the directory that it has replaced
          history, \* "plain", "restored", "forked" once the copy has gone on unnoticed, or "back" at the latest directory
          mark,    \* at the witness; {} if there is none
          peer,    \* what the other machine knows
          peerIs,  \* in this start: "down", "asked" or "answered"
          stage,   \* "down", "started", "unmarked", "compared", "recorded", "voting" or "refused"
          count,   \* of starts and votes
          owed     \* what the machine must have if it votes: the mark at the restore, or without one what the peer knew
vars == <<memory, disk, other, history, mark, peer, peerIs, stage, count, owed>>

Init == /\ memory = {1} /\ disk = {1} /\ other = {1} /\ peer = {1} /\ count = 1 /\ mark = {} /\ owed = {}
        /\ history = "plain" /\ peerIs = "answered" /\ stage = "voting"

Append == count < 5 /\ count' = count + 1 /\ memory' = memory \cup {count + 1}

Start == /\ stage = "down" /\ Append /\ stage' = "started" /\ peerIs' \in {"down", "asked"}
         /\ history' = IF history = "restored" /\ (peerIs' = "down" \/ peer \subseteq disk) /\ mark \subseteq disk
                       THEN "forked" ELSE history
         /\ UNCHANGED <<disk, other, mark, peer, owed>>

Vote == stage = "voting" /\ Append /\ UNCHANGED <<disk, other, history, mark, peer, peerIs, stage, owed>>
Force == disk' = memory /\ UNCHANGED <<memory, other, history, mark, peer, peerIs, stage, count, owed>>
Crash == stage' = "down" /\ memory' = disk /\ peerIs' = "down" /\ UNCHANGED <<disk, other, history, mark, peer, count, owed>>

AskPeer == /\ stage # "refused" /\ peerIs # "down" /\ disk = memory
           /\ IF peer \subseteq memory THEN peer' = disk /\ peerIs' = "answered" /\ UNCHANGED stage
              ELSE stage' = "refused" /\ UNCHANGED <<peer, peerIs>>
           /\ UNCHANGED <<memory, disk, other, history, mark, count, owed>>

Compare == /\ stage = "started"
           /\ stage' = IF mark = {} THEN "unmarked"
                       ELSE IF mark \subseteq memory \/ Broken = "compareMark" THEN "compared" ELSE "refused"
           /\ UNCHANGED <<memory, disk, other, history, mark, peer, peerIs, count, owed>>

WriteMark == /\ stage \in {"compared", "voting"} \/ (stage = "unmarked" /\ Broken = "firstMarkAfterCheck")
             /\ peerIs # "asked" \/ Broken = "askPeerFirst"
             /\ disk = memory \/ Broken = "forceBeforeMark"
             /\ mark' = memory
             /\ stage' = IF stage = "compared" THEN "recorded" ELSE stage
             /\ UNCHANGED <<memory, disk, other, history, peer, peerIs, count, owed>>

Pass == /\ (stage = "recorded" /\ peerIs # "asked") \/ (stage = "unmarked" /\ peerIs = "answered")
        /\ stage' = "voting"
        /\ UNCHANGED <<memory, disk, other, history, mark, peer, peerIs, count, owed>>

BackUp == history = "plain" /\ other' = disk /\ UNCHANGED <<memory, disk, history, mark, peer, peerIs, stage, count, owed>>

Swap == stage = "down" /\ disk' = other /\ memory' = other /\ other' = disk /\ UNCHANGED <<mark, peer, peerIs, stage, count>>
Restore == history = "plain" /\ Swap /\ history' = "restored" /\ owed' = IF mark = {} THEN peer ELSE mark

(* The operator corrects the mistake. A peer that knew less than the witness may have recorded a start of the copy by then. *)
PutBack == history = "restored" /\ peer \subseteq other /\ Swap /\ history' = "back" /\ UNCHANGED owed

Next == Start \/ Vote \/ Force \/ Crash \/ AskPeer \/ Compare \/ WriteMark \/ Pass \/ BackUp \/ Restore \/ PutBack
Spec == Init /\ [][Next]_vars

OldCopyIsSilent == stage = "voting" => owed \subseteq memory
LatestIsAccepted == history \in {"plain", "back"} => stage # "refused"
Safe == OldCopyIsSilent /\ LatestIsAccepted
=============================================================================
