----------------------------- MODULE Admission -----------------------------
(* NewStoreCheck with majorities of three or five. One member loses its store, and starts with an empty one. The two must not
   both be admitted as its first store. See "Stores that have lost data" in protocol.md. *)
EXTENDS Integers, FiniteSets
CONSTANT Broken
VARIABLES peer,      \* for each other member: its store is "first", "empty", or "named": by a change of members, or as a learner
          seen,      \* the store of the member that a peer has met first, or 0
          forced,    \* the same on the peer's disk
          store,     \* the member's current store: 1 or 2
          confirmed, \* the peers that have confirmed it
          admitted
vars == <<peer, seen, forced, store, confirmed, admitted>>

Peers == DOMAIN peer
IsWriteQuorum(count) == 2 * count > Cardinality(Peers) + 1

Init == /\ \E n \in {2, 4} : peer = [p \in 1..n |-> "first"]
        /\ seen = [p \in Peers |-> 0] /\ forced = seen
        /\ store = 1 /\ confirmed = {} /\ admitted = {}

(* The answer leaves when PeerStoreSeen is on disk. A named store does not know what the lost one had met (hasForgotten). *)
Confirm(p) == /\ seen[p] \in {0, store}
              /\ (peer[p] = "named" /\ seen[p] = 0) => Broken = "namedConfirmsNobody"
              /\ seen' = [seen EXCEPT ![p] = store]
              /\ forced' = IF Broken = "forceFirst" THEN forced ELSE [forced EXCEPT ![p] = store]
              /\ confirmed' = confirmed \cup {p}
              /\ UNCHANGED <<peer, store, admitted>>

IsEnough == /\ IsWriteQuorum(Cardinality(confirmed) + 1)
            /\ \/ Broken = "halfOfEachQuorum"
               \/ \A Q \in SUBSET Peers : IsWriteQuorum(Cardinality(Q)) => 2 * Cardinality(Q \cap confirmed) > Cardinality(Q)

Admit == IsEnough /\ admitted' = admitted \cup {store} /\ UNCHANGED <<peer, seen, forced, store, confirmed>>

Restart(p) == seen' = [seen EXCEPT ![p] = forced[p]] /\ UNCHANGED <<peer, forced, store, confirmed, admitted>>

Survives == IsWriteQuorum(Cardinality({p \in Peers : peer[p] # "empty"}) + (IF store = 1 THEN 1 ELSE 0))

LoseOwn == store = 1 /\ store' = 2 /\ confirmed' = {} /\ UNCHANGED <<peer, seen, forced, admitted>> /\ Survives'

Lose(p) == /\ peer' = [peer EXCEPT ![p] = "empty"]
           /\ seen' = [seen EXCEPT ![p] = 0] /\ forced' = [forced EXCEPT ![p] = 0]
           /\ UNCHANGED <<store, confirmed, admitted>>
           /\ Survives'

(* Peers replace their disks in turn before the member loses its own. From then on, one write quorum keeps its stores. *)
Name(p) == /\ store = 1 /\ peer[p] = "empty"
           /\ peer' = [peer EXCEPT ![p] = "named"]
           /\ UNCHANGED <<seen, forced, store, confirmed, admitted>>

(* A passive acceptor cannot say that it is a replacement. So the member records its store there (PassiveAcceptorProxy). *)
NamePassive(p) == /\ store = 1 /\ peer[p] = "empty"
                  /\ peer' = [peer EXCEPT ![p] = "first"]
                  /\ seen' = IF Broken = "recordAtPassive" THEN seen ELSE [seen EXCEPT ![p] = 1]
                  /\ forced' = [forced EXCEPT ![p] = seen'[p]]
                  /\ UNCHANGED <<store, confirmed, admitted>>

Next == Admit \/ LoseOwn \/ \E p \in Peers : Confirm(p) \/ Restart(p) \/ Lose(p) \/ Name(p) \/ NamePassive(p)
Spec == Init /\ [][Next]_vars

OneFirstStore == admitted # {1, 2}
=============================================================================
