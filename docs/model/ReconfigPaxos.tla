--------------------------- MODULE ReconfigPaxos ---------------------------
(* Multi-Paxos in which the log decides the acceptors. The names are those of the code; README.md says what is left out.
   Any message may be lost, late or repeated. So an action needs only that its message was sent at some time. *)
EXTENDS Integers, Sequences

CONSTANTS Scenario, \* stores, ballots, configurations and proposals: see Scenarios.tla
          Broken    \* the rule that is switched off, or "none"

Rules == {"firstReconfigure", "countStores", "closeBallot", "carryWindow", "depose", "readDecidedEras", "readVotedEras",
          "fetchDeleted", "decidedBelow", "durablePrefix", "handOver", "forgetEndedEras", "reportActive", "readAgain",
          "awaitNextEra", "endLease"}
ASSUME Broken \in Rules \cup {"none"}
Holds(rule) == Broken # rule

Stores == Scenario.stores
Instances == 1..Scenario.instances
Ballots == Scenario.ballots \* (n, proposer, k) is written 10 * n + k, and each n has one proposer
Leader(b) == b \div 10
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Prefix(log, n) == SubSeq(log, 1, n)

Skip == [kind |-> "skip"]
Command(name) == [kind |-> "command", name |-> name]
Reconfigure(expected, configuration) == [kind |-> "reconfigure", expected |-> expected, configuration |-> configuration]
NoVote == [ballot |-> 0, value |-> Skip]

VARIABLES acceptor, \* the durable state of each store
          promises, \* the 1b's of the ballots that have no 1c yet
          phase1c,  \* the 1c's
          written,  \* for each ballot with a 1c: the decided log below it, its safe values, and the values of its 2a's
          acked     \* for each ballot and store: what BallotStarted and Accepted have reported
vars == <<acceptor, promises, phase1c, written, acked>>

EmptyStore == [promised |-> 0, last1c |-> 0, adopted |-> 0, active |-> 0, firstVote |-> 1, decidedBelow |-> 1,
               votes |-> [i \in Instances |-> NoVote]]

(* An earlier leader has stopped, and has left a vote that was not chosen. *)
StoreWithOldVote == [EmptyStore EXCEPT !.promised = 1, !.last1c = 1, !.votes[1] = [ballot |-> 1, value |-> Command("old")]]

Init ==
  /\ acceptor = [a \in Stores |-> IF a \in Scenario.oldVoteAt THEN StoreWithOldVote ELSE EmptyStore]
  /\ promises = {}
  /\ phase1c = {}
  /\ written = [b \in Ballots |-> <<>>]
  /\ acked = [b \in Ballots |-> [a \in Stores |-> [upTo |-> -1, hasPrefix |-> FALSE]]]

IsStarted(b) == \E c \in phase1c : c.ballot = b

-----------------------------------------------------------------------------
(* Quorums: Configuration.votes. A store that has replaced a lost one has no vote until an era names it. *)

CountsAs(a, member) == a = member \/ (~Holds("countStores") /\ <<a, member>> \in Scenario.sameId)
Votes(configuration, a) == \E member \in configuration.stores : CountsAs(a, member)
Contains(S, quorum) == \A member \in quorum : \E a \in S : CountsAs(a, member)
IsReadQuorum(configuration, S) == \E quorum \in configuration.read : Contains(S, quorum)
IsWriteQuorum(configuration, S) == \E quorum \in configuration.write : Contains(S, quorum)

-----------------------------------------------------------------------------
(* Eras: LogConfigurationSource.decided. The first Reconfigure that expects era e makes era e + 1. *)

HasEffectAfter(value, era) == value.kind = "reconfigure" /\ value.expected = era

RECURSIVE Made(_)
Made(log) == \* the configurations of the eras 1, 2, ...
  IF Len(log) = 0 THEN <<>>
  ELSE LET before == Made(Prefix(log, Len(log) - 1))
           last == log[Len(log)]
       IN  IF HasEffectAfter(last, Len(before)) THEN Append(before, last.configuration)
           ELSE IF ~Holds("firstReconfigure") /\ HasEffectAfter(last, Len(before) - 1)
                THEN Append(Prefix(before, Len(before) - 1), last.configuration)
                ELSE before

LatestDecided(log) == Len(Made(log))
ConfigurationOf(log, era) == IF era = 0 THEN Scenario.initial ELSE Made(log)[era]

-----------------------------------------------------------------------------
(* What the answers of the acceptors show. *)

AckedUpTo(c, i) == {a \in Stores : acked[c.ballot][a].upTo >= i}
StoredByWriteQuorum(c) == IsWriteQuorum(c.configuration, AckedUpTo(c, 0))
WithPrefix(c) == {a \in Stores : acked[c.ballot][a].hasPrefix} \ c.configuration.auxiliaries

(* Phase2.reportChosen: the log as the leader of this 1c may deliver it. Votes of a closed ballot still count. *)
Decided(c) ==
  LET chosen == {i \in c.firstUndecided..Len(written[c.ballot]) : IsWriteQuorum(c.configuration, AckedUpTo(c, i))}
  IN  Prefix(written[c.ballot], Max(chosen \cup {c.firstUndecided - 1}))

Longest(logs) == CHOOSE log \in logs \cup {<<>>} : \A other \in logs : Len(other) <= Len(log)
Log == Longest({Decided(c) : c \in phase1c})

(* PipelinedBroadcast.learningFrom: a leader is deposed before it learns decisions of a higher ballot. *)
Learnable(b) ==
  LET log == Longest({Decided(c) : c \in {d \in phase1c : d.ballot <= b \/ ~Holds("depose")}})
  IN  {Prefix(log, n) : n \in 0..Len(log)}

(* Phase2.reportDurablePrefix *)
PrefixDurable(c) == IF Holds("durablePrefix") THEN IsWriteQuorum(c.configuration, WithPrefix(c)) ELSE StoredByWriteQuorum(c)

(* A decided Reconfigure activates the era that it expects, too (Learner.append). Any node may hear of an active era
   at any time, whatever its ballot is (ConfigurationActive). *)
NewestActive == Max({0, LatestDecided(Log) - 1} \cup {c.era : c \in {d \in phase1c : PrefixDurable(d)}})

-----------------------------------------------------------------------------
(* A new leader: Phase1, SafeValues, ConfigurationsToRead, Proposer.openWhenLearned. *)

HighestVote(read, i) ==
  LET votes == {p.votes[i] : p \in read}
  IN  CHOOSE vote \in votes : \A other \in votes : other.ballot <= vote.ballot

(* The log, followed by the highest votes, with Skip in the gaps. *)
WithSafeValues(log, read) ==
  LET last == Max({Len(log)} \cup {i \in Instances : HighestVote(read, i).ballot > 0})
  IN  log \o SubSeq([i \in Instances |-> HighestVote(read, i).value], Len(log) + 1, last)

(* Whether `answered` has a read quorum of each era after `era` that may have voted: the active one, the decided ones,
   and those that a vote would make. *)
RECURSIVE HasReadAfter(_, _, _, _, _)
HasReadAfter(era, active, log, values, answered) ==
  LET Reads(next, configuration) == IsReadQuorum(configuration, answered) /\ HasReadAfter(next, active, log, values, answered)
      changes == {i \in (Len(log) + 1)..Len(values) : HasEffectAfter(values[i], era)}
  IN  IF era < active THEN Reads(active, ConfigurationOf(Log, active))
      ELSE IF era < LatestDecided(log) THEN Holds("readDecidedEras") => Reads(era + 1, ConfigurationOf(log, era + 1))
      ELSE IF changes = {} \/ ~Holds("readVotedEras") THEN TRUE
      ELSE Reads(era + 1, values[CHOOSE i \in changes : \A j \in changes : i <= j].configuration)

SendPhase1c(b, era, log, values, adopted) ==
  /\ phase1c' = phase1c \cup {[ballot |-> b, era |-> era, firstUndecided |-> Len(log) + 1, windowEnd |-> Len(values),
                               configuration |-> ConfigurationOf(IF era <= LatestDecided(log) THEN log ELSE Log, era),
                               adoptedInRead |-> adopted]}
  /\ written' = [written EXCEPT ![b] = values]

(* The read began in the active era `from`. Since then the leader has got the promises `read`, and has fetched decisions. It
   reads again if it has heard of a later active era (isOutdated). Below decidedBelow, it takes the highest votes as decided. *)
Open(b) ==
  /\ \E from \in 0..NewestActive, read \in (SUBSET {p \in promises : p.ballot = b}) \ {{}}, fetched \in Learnable(b) :
       LET answered == {p.store : p \in read}
           values == WithSafeValues(fetched, read)
           decided == Max({Len(fetched)} \cup {p.decidedBelow - 1 : p \in read})
           reported == IF Holds("reportActive") THEN {p.active : p \in read} ELSE {}
       IN  /\ \A p \in read : from <= p.activeThen
           /\ IsReadQuorum(ConfigurationOf(Log, from), answered)
           /\ Holds("fetchDeleted") => \A p \in read : Len(fetched) >= p.firstVote - 1
           /\ \A i \in (Len(fetched) + 1)..decided : HighestVote(read, i).ballot > 0
           /\ \E active \in Max({from, LatestDecided(fetched) - 1} \cup reported)..NewestActive :
                LET log == Prefix(values, decided)
                IN  /\ Holds("readAgain") => active = from
                    /\ HasReadAfter(from, active, fetched, values, answered)
                    /\ SendPhase1c(b, Max({active, LatestDecided(log)}), log, values, Max({p.adopted : p \in read}))
  /\ promises' = {p \in promises : p.ballot # b}
  /\ UNCHANGED <<acceptor, acked>>

-----------------------------------------------------------------------------
(* A leader in place. *)

(* Proposer.startNextBallot: no other ballot lies between the two, so it needs no phase 1. *)
StartNextBallot(c) ==
  /\ c.ballot + 1 \in Ballots
  /\ ~IsStarted(c.ballot + 1)
  /\ \E log \in Learnable(c.ballot) :
       LET old == written[c.ballot]
           window == IF Holds("carryWindow") THEN SubSeq(old, Len(log) + 1, Len(old)) ELSE <<>>
       IN  /\ Len(log) \in (c.firstUndecided - 1)..Len(old)
           /\ LatestDecided(log) > c.era \/ Scenario.nextBallotInSameEra
           /\ SendPhase1c(c.ballot + 1, Max({c.era, LatestDecided(log)}), log, log \o window, 0)
  /\ UNCHANGED <<acceptor, promises, acked>>

(* PrefixHolders: they have shown the log below a 1c of this leader and era, which a write quorum has stored. *)
Holders(c) ==
  UNION {WithPrefix(d) : d \in {e \in phase1c : Leader(e.ballot) = Leader(c.ballot) /\ e.era = c.era /\ StoredByWriteQuorum(e)}}

(* ReconfigurationCoordinator.mayFollow: the era is active, or is pending and has handed the log over. *)
MayFollow(c, next) == c.era <= NewestActive \/ ~Holds("handOver") \/ IsWriteQuorum(next, Holders(c) \ next.auxiliaries)

(* Proposer.propose: a 2a for the next instance. *)
Propose(c) ==
  /\ Holds("closeBallot") => ~IsStarted(c.ballot + 1)
  /\ Len(written[c.ballot]) < Scenario.instances
  /\ \E value \in Scenario.proposals[Leader(c.ballot)] :
       /\ value.kind = "reconfigure" => (value.expected = c.era /\ MayFollow(c, value.configuration))
       /\ written' = [written EXCEPT ![c.ballot] = Append(@, value)]
  /\ UNCHANGED <<acceptor, promises, phase1c, acked>>

-----------------------------------------------------------------------------
(* PaxosAcceptor. Each action is one durable step, and its answer leaves after that. *)

(* The 1a is not modelled: any store may be asked at any time. activeThen is no part of the message. It lets Open say that
   the era in which a read began was active before the answers. *)
Phase1b(a, b) ==
  LET state == acceptor[a]
      promise == [ballot |-> b, store |-> a, firstVote |-> state.firstVote, decidedBelow |-> state.decidedBelow,
                  active |-> state.active, adopted |-> state.adopted, votes |-> state.votes, activeThen |-> NewestActive]
  IN  /\ b % 10 = 0
      /\ ~IsStarted(b)
      /\ state.promised < b
      /\ acceptor' = [acceptor EXCEPT ![a].promised = b]
      /\ promises' = promises \cup {promise}
      /\ UNCHANGED <<phase1c, written, acked>>

(* An answer covers the instances that have a vote in this ballot or are decided here, up to the first gap. *)
Acknowledge(a, c, state) ==
  LET Covers(n) == \A i \in c.firstUndecided..n : i < state.firstVote \/ state.votes[i].ballot = c.ballot
  IN  acked' = [acked EXCEPT ![c.ballot][a] = [upTo |-> Max({n \in 0..Scenario.instances : Covers(n)}),
                                               hasPrefix |-> state.firstVote >= c.firstUndecided]]

(* Stores the promise, the era, decidedBelow and the votes for the window together. An auxiliary that knows of an active
   era above the one that it has adopted deletes its votes below the 1c (forgetIfAuxiliary). *)
Phase1c(a, c) ==
  LET old == acceptor[a]
      auxiliary == a \in c.configuration.auxiliaries
  IN  /\ old.promised <= c.ballot
      /\ old.last1c # c.ballot
      /\ old.adopted <= c.era
      /\ Votes(c.configuration, a)
      /\ \E active \in (IF auxiliary THEN old.active..NewestActive ELSE {old.active}) :
           LET forgets == auxiliary /\ (old.adopted < active \/ ~Holds("forgetEndedEras"))
               Vote(i) == IF i < c.firstUndecided THEN (IF forgets THEN NoVote ELSE old.votes[i])
                          ELSE IF i \in old.firstVote..c.windowEnd THEN [ballot |-> c.ballot, value |-> written[c.ballot][i]]
                          ELSE old.votes[i]
               new == [promised |-> c.ballot, last1c |-> c.ballot, adopted |-> c.era, active |-> active,
                       firstVote |-> old.firstVote, votes |-> [i \in Instances |-> Vote(i)],
                       decidedBelow |-> IF Holds("decidedBelow") THEN Max({old.decidedBelow, c.firstUndecided})
                                        ELSE old.decidedBelow]
           IN  /\ acceptor' = [acceptor EXCEPT ![a] = new]
               /\ Acknowledge(a, c, new)
      /\ UNCHANGED <<promises, phase1c, written>>

(* Votes only in the ballot whose 1c it has stored. *)
Phase2b(a, c) ==
  /\ acceptor[a].promised = c.ballot
  /\ acceptor[a].last1c = c.ballot
  /\ \E i \in Max({c.windowEnd + 1, acceptor[a].firstVote})..Len(written[c.ballot]) :
       LET new == [acceptor[a] EXCEPT !.votes[i] = [ballot |-> c.ballot, value |-> written[c.ballot][i]]]
       IN  /\ acceptor' = [acceptor EXCEPT ![a] = new]
           /\ Acknowledge(a, c, new)
  /\ UNCHANGED <<promises, phase1c, written>>

(* discardVotesUpTo: the next decided value is in this node's log, so the vote goes. For an auxiliary, forgetVotesUpTo.
   A store without a 1c has no votes, and what it learns earlier it can as well learn after its first 1c. *)
DiscardVote(a) ==
  LET old == acceptor[a]
      i == old.firstVote
      new == [old EXCEPT !.firstVote = i + 1, !.decidedBelow = Max({@, i + 1}), !.votes[i] = NoVote]
      current == {c \in phase1c : c.ballot = old.last1c /\ c.ballot = old.promised}
  IN  /\ old.last1c > 0
      /\ i <= Len(Log)
      /\ acceptor' = [acceptor EXCEPT ![a] = new]
      /\ IF current = {} THEN UNCHANGED acked ELSE \E c \in current : Acknowledge(a, c, new)
      /\ UNCHANGED <<promises, phase1c, written>>

-----------------------------------------------------------------------------
Next ==
  \/ \E b \in Ballots : Open(b)
  \/ \E c \in phase1c : Propose(c) \/ StartNextBallot(c)
  \/ \E a \in Stores, b \in Ballots : Phase1b(a, b)
  \/ \E a \in Stores, c \in phase1c : Phase1c(a, c) \/ Phase2b(a, c)
  \/ \E a \in Stores : DiscardVote(a)

Spec == Init /\ [][Next]_vars

(* No two leaders deliver different values in one instance. *)
Agreement == \A c \in phase1c : Decided(c) = Prefix(Log, Len(Decided(c)))

(* Once a write quorum has stored a 1c, no higher ballot uses an earlier era. *)
NoStaleEra == \A c \in phase1c : StoredByWriteQuorum(c) => \A d \in phase1c : d.ballot > c.ballot => d.era >= c.era

(* Proposer.open asserts this; a node stops if it is false. *)
NoEraBelowAdopted == \A c \in phase1c : c.era >= c.adoptedInRead
=============================================================================
