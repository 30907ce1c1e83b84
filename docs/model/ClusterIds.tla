----------------------------- MODULE ClusterIds -----------------------------
(* Two clusters with one name, whose stores can all reach each other. Each message may give its *)
(* receiver the data of its sender. See "The identity of a cluster" in protocol.md.            *)
EXTENDS FiniteSets, Naturals
CONSTANT Broken
VARIABLES data,   \* the clusters whose data a store has
          id,     \* the id that it knows; the id of a cluster is its name
          met     \* the stores that it has dealt with
vars == <<data, id, met>>

None == "none"
Stores == {"a1", "a2", "b1", "new1", "new2"}
Home(s) == IF s \in {"a1", "a2"} THEN {"A"} ELSE IF s = "b1" THEN {"B"} ELSE {}

Init == /\ data = [s \in Stores |-> Home(s)]
        /\ id = [s \in Stores |-> None]
        /\ met = [s \in Stores |-> {}]

(* A store applies the entry with the id. One that never does stands for an earlier release.   *)
Decide(s) == /\ id[s] = None
             /\ \E c \in data[s] : id' = [id EXCEPT ![s] = c]
             /\ UNCHANGED <<data, met>>

(* Two logs can be compared only if they are near each other.                                  *)
Recognizes(r, s, near) ==
  \/ data[r] = {}
  \/ s \in met[r] /\ (id[s] = None \/ Broken = "adoptFromMet")
  \/ id[s] # None /\ r \in met[s]
  \/ IF near THEN data[r] = data[s] ELSE Broken = "compareLogs"

Admits(r, s, near) ==
  IF id[r] # None /\ id[s] # None THEN id[r] = id[s] \/ Broken = "compareIds"
  ELSE \/ Recognizes(r, s, near)
       \/ Broken = "proveBeforeAdopting" /\ id[s] # None
       \/ Broken = "distrustUnlabeled" /\ id[r] # None

Take(r, s) == /\ r # s /\ data[s] # {}
              /\ \E near \in BOOLEAN : Admits(r, s, near)
              /\ data' = [data EXCEPT ![r] = @ \cup data[s]]
              /\ id' = [id EXCEPT ![r] = IF @ = None THEN id[s] ELSE @]
              /\ met' = [met EXCEPT ![r] = @ \cup {s}]

(* A store without an id accepts an empty one, which may join another cluster later. That is   *)
(* safe only for a cluster that has its id, so this step waits until A has it.                 *)
MeetEmpty(r, s) == /\ id[r] = None /\ data[r] # {} /\ data[s] = {}
                   /\ \A t \in Stores : "A" \in data[t] => id[t] = "A"
                   /\ met' = [met EXCEPT ![r] = @ \cup {s}]
                   /\ UNCHANGED <<data, id>>

Next == \E r \in Stores : Decide(r) \/ \E s \in Stores : Take(r, s) \/ MeetEmpty(r, s)
Spec == Init /\ [][Next]_vars

Isolation == \A s \in Stores : Cardinality(data[s]) <= 1 /\ id[s] \in data[s] \cup {None}
=============================================================================
