------------------------------ MODULE Founding ------------------------------
(* All initial members of a cluster that has grown start with empty stores. A later member may *)
(* call each of them. See "The identity of a cluster" in protocol.md.                          *)
CONSTANT Broken
VARIABLES founders,
          bootstrap,  \* synod.bootstrap
          stage,      \* "listening", then "initial" after the wait, or "later" after a call
          inTime,     \* the stores that were called while they listened
          confirmed,  \* the peers that have confirmed a store as the first one
          voting
vars == <<founders, bootstrap, stage, inTime, confirmed, voting>>

Init == /\ founders \in {{1}, {1, 2}, {1, 2, 3}}
        /\ bootstrap \in BOOLEAN
        /\ stage = [n \in founders |-> "listening"]
        /\ confirmed = [n \in founders |-> {}]
        /\ inTime = {} /\ voting = {}

Called(n) == /\ stage' = [stage EXCEPT ![n] = "later"]
             /\ inTime' = IF stage[n] = "listening" THEN inTime \cup {n} ELSE inTime
             /\ UNCHANGED <<founders, bootstrap, confirmed, voting>>

Waited(n) == /\ stage[n] = "listening"
             /\ bootstrap \/ Broken = "obeyBootstrap"
             /\ stage' = [stage EXCEPT ![n] = "initial"]
             /\ UNCHANGED <<founders, bootstrap, inTime, confirmed, voting>>

Listens(n) == stage[n] = "listening" /\ Broken # "listenFirst"

Confirm(n, m) == /\ n # m /\ ~Listens(n)
                 /\ stage[n] # "later" \/ n \in voting \/ Broken = "confirmNobody"
                 /\ confirmed' = [confirmed EXCEPT ![m] = @ \cup {n}]
                 /\ UNCHANGED <<founders, bootstrap, stage, inTime, voting>>

(* With majorities, a cluster of one or two cannot have begun without this member.             *)
Refused(n) == /\ stage[n] = "later" /\ 3 \notin founders /\ Broken # "refuseWhenCalled"
              /\ \A m \in founders : n \notin confirmed[m]

Admit(n) == /\ ~Listens(n) /\ ~Refused(n) /\ confirmed[n] = founders \ {n}
            /\ voting' = voting \cup {n}
            /\ UNCHANGED <<founders, bootstrap, stage, inTime, confirmed>>

Next == \E n \in founders : Called(n) \/ Waited(n) \/ Admit(n) \/ \E m \in founders : Confirm(n, m)
Spec == Init /\ [][Next]_vars

NoSecondCluster == (inTime = founders \/ ~bootstrap) => voting = {}
=============================================================================
