----------------------------- MODULE Scenarios -----------------------------
(* Small worlds for ReconfigPaxos. Leader n owns the ballots 10 * n + k, and may propose the values proposals[n].
   A pair in sameId is a new store and the lost one whose id it has. oldVoteAt must not be a write quorum.
   The ballots in `reading` begin with phase 1. With a master, a Reconfigure among the proposals is a request to it. *)
EXTENDS ReconfigPaxos, FiniteSets

Listed(stores, read, write) == [stores |-> stores, auxiliaries |-> {}, read |-> read, write |-> write]
Flexible(stores, write) ==
  Listed(stores, {S \in SUBSET stores : Cardinality(S) = Cardinality(stores) - write + 1},
                 {S \in SUBSET stores : Cardinality(S) = write})
Majority(stores) == Flexible(stores, (Cardinality(stores) \div 2) + 1)
WriteAll(stores) == Flexible(stores, Cardinality(stores))
Only(a) == WriteAll({a})

(* Only `a` counts. The others are members without weight, which may hold votes that were never chosen. *)
DecidedBy(a, stores) == Listed(stores, {{a}}, {{a}})

World(stores, ballots, instances, initial, proposals) ==
  [stores |-> stores, ballots |-> ballots, instances |-> instances, initial |-> initial, proposals |-> proposals,
   sameId |-> {}, oldVoteAt |-> {}, nextBallotInSameEra |-> FALSE, classic |-> FALSE, hasMaster |-> FALSE, passive |-> {},
   base |-> 10, reading |-> {b \in ballots : b % 10 = 0}, everyStep |-> FALSE]

(* Each leader wants to move the vote to another store. *)
Rivals ==
  World({"a", "b", "c"}, {10, 11, 20, 21}, 2, Only("a"),
        <<{Command("x"), Reconfigure(0, Only("b"))}, {Command("y"), Reconfigure(0, Only("c"))}>>)

(* Two changes that expect the same era are decided. *)
TwoChanges ==
  World({"a", "b", "c"}, {10, 11, 20}, 3, Only("a"),
        <<{Reconfigure(0, Only("b")), Reconfigure(0, Only("c"))}, {Command("y")}>>)

(* The third leader may skip era 0, in which the second one may still write. *)
ThreeLeaders ==
  World({"a", "b"}, {10, 11, 20, 30}, 2, Only("a"), <<{Reconfigure(0, Only("b"))}, {Command("y")}, {Command("z")}>>)

(* One of three members leaves, and a second leader takes over. *)
Shrink ==
  World({"a", "b", "c"}, {10, 11, 20}, 2, Majority({"a", "b", "c"}),
        <<{Reconfigure(0, Majority({"b", "c"}))}, {Command("y")}>>)

(* Era 1 may be replaced while it is pending, by an era of the store that is ahead or of the one that is behind. *)
PendingEra ==
  [World({"a", "b"}, {10, 11, 20}, 2, DecidedBy("a", {"a", "b"}),
         <<{Reconfigure(0, WriteAll({"a", "b"})), Reconfigure(1, Only("a")), Reconfigure(1, Only("b"))}, {Command("y")}>>)
   EXCEPT !.oldVoteAt = {"b"}]

(* The store b is lost. The empty store b2 answers under its id, and a change names it. *)
LostStore ==
  [World({"a", "b", "b2"}, {10, 20, 21}, 2, WriteAll({"a", "b"}),
         <<{Command("x")}, {Reconfigure(0, WriteAll({"a", "b2"}))}>>)
   EXCEPT !.sameId = {<<"b2", "b">>}]

(* Cheap Paxos goes on without the main acceptor b. *)
Auxiliary ==
  [World({"a", "b", "aux"}, {10, 11, 20}, 1, [Majority({"a", "b", "aux"}) EXCEPT !.auxiliaries = {"aux"}],
         <<{Reconfigure(0, [DecidedBy("a", {"a", "aux"}) EXCEPT !.auxiliaries = {"aux"}])}, {Command("y")}>>)
   EXCEPT !.oldVoteAt = {"b"}]

(* The leader starts its next ballot without a change, as it does to call the auxiliaries. *)
SameEra ==
  [World({"a", "b"}, {10, 11, 20}, 2, WriteAll({"a", "b"}), <<{Command("x")}, {Command("y")}>>)
   EXCEPT !.nextBallotInSameEra = TRUE]

(* Era 1 has write quorums that do not intersect. *)
DisjointWrites ==
  World({"a", "b"}, {10, 20, 21}, 1, Only("a"), <<{Command("x")}, {Reconfigure(0, Flexible({"a", "b"}, 1))}>>)

(* Each round of the first leader has a phase 1, and each 1c may carry new values. *)
Classic ==
  [World({"a", "b"}, {10, 11, 20}, 2, Only("a"), <<{Command("x"), Reconfigure(0, Only("b"))}, {Command("y")}>>)
   EXCEPT !.classic = TRUE, !.reading = {10, 11, 20}]

(* A classic leader starts its next ballot without phase 1, and may stay in an era that has ended. *)
ClassicInPlace == [Classic EXCEPT !.reading = {10, 20}, !.nextBallotInSameEra = TRUE]

(* With the steps that Next otherwise leaves out, and that traces have. *)
EveryStep ==
  [World({"a", "b"}, {10, 11, 20}, 2, WriteAll({"a", "b"}), <<{Reconfigure(0, Only("b"))}, {Command("y")}>>)
   EXCEPT !.everyStep = TRUE]

(* The vote moves to a disk that has a vote which was not chosen. *)
ToPassive ==
  [World({"a", "disk"}, {10, 11, 20}, 2, DecidedBy("a", {"a", "disk"}), <<{Reconfigure(0, Only("disk"))}, {Command("y")}>>)
   EXCEPT !.oldVoteAt = {"disk"}, !.passive = {"disk"}]

(* Vertical Paxos with "write all, read one": each leader asks the master to go on with another one of the two stores. *)
Vertical ==
  [World({"a", "b"}, {10, 11, 20, 21}, 1, WriteAll({"a", "b"}),
         <<{Command("x"), Reconfigure(0, Only("a"))}, {Command("y"), Reconfigure(0, Only("b"))}>>)
   EXCEPT !.hasMaster = TRUE]

(* The master moves the vote to an empty store, and on to another one before that era is complete. *)
VerticalMoves ==
  [World({"a", "b", "c"}, {10, 11, 12, 20}, 1, Only("a"),
         <<{Command("x"), Reconfigure(0, Only("b")), Reconfigure(1, Only("c"))}, {Command("y")}>>)
   EXCEPT !.hasMaster = TRUE]
=============================================================================
