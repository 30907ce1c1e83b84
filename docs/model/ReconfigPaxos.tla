--------------------------- MODULE ReconfigPaxos ---------------------------
(* Multi-Paxos in which the log or a master decides the acceptors. The names are those of the code; README.md says what is
   left out. Any message may be lost, late or repeated. So an action needs only that its message was sent at some time.
   Two idioms save time in TLC: "\E x \in {e}" evaluates e once, and "p = TRUE" keeps it from branching within p. *)
EXTENDS Integers, Sequences

CONSTANTS Given,    \* stores, ballots, configurations and proposals: see Scenarios.tla
          Broken    \* the rule that is switched off, or "none"

Rules == {"firstReconfigure", "countStores", "closeBallot", "carryWindow", "depose", "readDecidedEras", "readVotedEras",
          "fetchDeleted", "decidedBelow", "durablePrefix", "handOver", "forgetEndedEras", "reportActive", "readAgain",
          "newValuesLast", "dropOldVotes", "registerFirst", "refuseLowerBallots", "completeWhenActive",
          "awaitNextEra", "endLease", "askWriteQuorum", "distrustPhase1"}
ASSUME Broken \in Rules \cup {"none"}
Holds(rule) == Broken # rule

Scenario == Given \* TLC evaluates a definition once, but a substituted constant at each use
Stores == Scenario.stores
Instances == 1..Scenario.instances
Ballots == Scenario.ballots \* (n, proposer, k) is written 10 * n + k, and each n has one proposer
Leader(b) == b \div Scenario.base \* 10, except in traces, where a leader has more ballots
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Greater(x, y) == IF x < y THEN y ELSE x
Prefix(log, n) == SubSeq(log, 1, n)

Skip == [kind |-> "skip"]
Command(name) == [kind |-> "command", name |-> name]
Reconfigure(expected, configuration) == [kind |-> "reconfigure", expected |-> expected, configuration |-> configuration]
NoVote == [ballot |-> 0, value |-> Skip]

VARIABLES acceptor, \* the durable state of each store
          promises, \* the 1b's of the ballots that have no 1c yet
          phase1c,  \* the 1c's
          written,  \* for each ballot with a 1c: the decided log below it, its safe values, and the values of its 2a's
          acked,    \* for each ballot: what each store has reported with BallotStarted and Accepted, and its Tally
          master    \* MasterState, and the last era at each registration
vars == <<acceptor, promises, phase1c, written, acked, master>>

EmptyStore == [promised |-> 0, last1c |-> 0, adopted |-> 0, active |-> 0, firstVote |-> 1, decidedBelow |-> 1,
               votes |-> [i \in Instances |-> NoVote], forgotten |-> {}]

(* An earlier leader has stopped, and has left a vote that was not chosen. *)
StoreWithOldVote == [EmptyStore EXCEPT !.promised = 1, !.last1c = 1, !.votes[1] = [ballot |-> 1, value |-> Command("old")]]

Init ==
  /\ acceptor = [a \in Stores |-> IF a \in Scenario.oldVoteAt THEN StoreWithOldVote ELSE EmptyStore]
  /\ promises = {}
  /\ phase1c = {}
  /\ written = [b \in Ballots |-> <<>>]
  /\ acked = [b \in Ballots |-> [by |-> [a \in Stores |-> [upTo |-> -1, hasPrefix |-> FALSE]], upTo |-> -1, hasPrefix |-> FALSE]]
  /\ master = [highest |-> 0, eras |-> <<>>, complete |-> 0, registered |-> {}]

IsStarted(b) == \E c \in phase1c : c.ballot = b
OfLeader(b) == {c \in phase1c : Leader(c.ballot) = Leader(b)}
IsClosed(b) == \E c \in phase1c : c.ballot > b /\ Leader(c.ballot) = Leader(b)

-----------------------------------------------------------------------------
(* Quorums: Configuration.votes. A store that has replaced a lost one has no vote until an era names it. *)

CountsAs(S) == IF Broken # "countStores" THEN S ELSE S \cup {pair[2] : pair \in {some \in Scenario.sameId : some[1] \in S}}
Votes(configuration, a) == CountsAs({a}) \cap configuration.stores # {}
IsReadQuorum(configuration, S) == \E counted \in {CountsAs(S)}, quorum \in configuration.read : quorum \subseteq counted
IsWriteQuorum(configuration, S) == \E counted \in {CountsAs(S)}, quorum \in configuration.write : quorum \subseteq counted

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

IsChange(value) == value.kind = "reconfigure"
LatestDecided(log) == Len(Made(SelectSeq(log, IsChange)))
ConfigurationOf(log, era) ==
  IF era = 0 THEN Scenario.initial
  ELSE IF Scenario.hasMaster THEN master.eras[era].configuration
  ELSE Made(SelectSeq(log, IsChange))[era]

(* MasterConfigurationSource.told: what the leader of b may take for the master's last era. It knows those before its
   registration, and hears of its own at any later time. It gets no answer until it has registered. *)
Told(b) ==
  IF ~Scenario.hasMaster THEN {0}
  ELSE LET first == IF Holds("registerFirst") THEN {r.era : r \in {s \in master.registered : s.leader = Leader(b)}} ELSE {0}
           own == {e \in DOMAIN master.eras : master.eras[e].leader = Leader(b)}
       IN  {e \in first \cup own : \A c \in OfLeader(b) : c.era <= e}

-----------------------------------------------------------------------------
(* What the answers of the acceptors show. *)

WithPrefix(c, by) == {a \in Stores : by[a].hasPrefix} \ c.configuration.auxiliaries

(* Phase2.reportChosen and reportDurablePrefix: what a write quorum has, after the answer of `a`. It follows from `by`, and is
   kept in the state because TLC would otherwise spend most of its time on it. *)
Tally(c, before, a, by) ==
  LET Reached(i) == IsWriteQuorum(c.configuration, {s \in Stores : by[s].upTo >= i})
  IN  [by |-> by,
       upTo |-> Max({before.upTo} \cup {i \in Greater(before.upTo + 1, c.firstUndecided - 1)..by[a].upTo : Reached(i)}),
       hasPrefix |-> before.hasPrefix \/ IsWriteQuorum(c.configuration, WithPrefix(c, by))]

StoredByWriteQuorum(c) == acked[c.ballot].upTo >= 0
PrefixDurable(c) == IF Holds("durablePrefix") THEN acked[c.ballot].hasPrefix ELSE StoredByWriteQuorum(c)

(* The log as the leader of this 1c may deliver it. Votes of a closed ballot still count. *)
Decided(c) ==
  IF acked[c.ballot].upTo >= Len(written[c.ballot]) THEN written[c.ballot]
  ELSE SubSeq(written[c.ballot], 1, IF acked[c.ballot].upTo >= 0 THEN acked[c.ballot].upTo ELSE c.firstUndecided - 1)

Longest(logs) == CHOOSE log \in logs \cup {<<>>} : \A other \in logs : Len(other) <= Len(log)
Log == Longest({Decided(c) : c \in phase1c})
IsDecided(n) == n = 0 \/ \E c \in phase1c : n <= Len(Decided(c))

(* PipelinedBroadcast.learningFrom: a leader is deposed before it learns decisions of a higher ballot. *)
Learnable(b) ==
  LET log == Longest({Decided(c) : c \in {d \in phase1c : d.ballot <= b \/ ~Holds("depose")}})
  IN  {Prefix(log, n) : n \in 0..Len(log)}

(* A decided Reconfigure activates the era that it expects, too (Learner.append). Any node may hear of an active era
   at any time, whatever its ballot is (ConfigurationActive). *)
NewestActive == Max({master.complete, LatestDecided(Log) - 1} \cup {c.era : c \in {d \in phase1c : PrefixDurable(d)}})

-----------------------------------------------------------------------------
(* A new leader: Phase1, SafeValues, ConfigurationsToRead, AbstractConsensus.openWhenLearned. *)

HighestVote(read, i) ==
  LET votes == {p.votes[i] : p \in read}
  IN  CHOOSE vote \in votes : \A other \in votes : other.ballot <= vote.ballot

(* The log, followed by the highest votes, with Skip in the gaps. *)
WithSafeValues(log, read) ==
  LET last == Max({Len(log)} \cup {i \in (Len(log) + 1)..Scenario.instances : \E p \in read : p.votes[i].ballot > 0})
  IN  log \o [n \in 1..(last - Len(log)) |-> HighestVote(read, Len(log) + n).value]

(* Whether `answered` has a read quorum of each era after `era` that may have voted: the active one, the decided ones,
   and those that a vote would make. *)
RECURSIVE HasReadAfter(_, _, _, _, _, _)
HasReadAfter(era, active, told, log, values, answered) ==
  LET GoesOn(next, configuration) == IsReadQuorum(configuration, answered) /\ HasReadAfter(next, active, told, log, values, answered)
      changes == {i \in (Len(log) + 1)..Len(values) : HasEffectAfter(values[i], era)}
  IN  IF era < active THEN GoesOn(active, ConfigurationOf(Log, active))
      ELSE IF era < Greater(told, LatestDecided(log)) THEN Holds("readDecidedEras") => GoesOn(era + 1, ConfigurationOf(log, era + 1))
      ELSE IF changes = {} \/ ~Holds("readVotedEras") THEN TRUE
      ELSE GoesOn(era + 1, values[CHOOSE i \in changes : \A j \in changes : i <= j].configuration)

SendPhase1c(b, era, log, values, adopted) ==
  /\ phase1c' = phase1c \cup {[ballot |-> b, era |-> era, firstUndecided |-> Len(log) + 1, windowEnd |-> Len(values),
                               configuration |-> ConfigurationOf(IF era <= LatestDecided(log) THEN log ELSE Log, era),
                               adoptedInRead |-> adopted]}
  /\ written' = [written EXCEPT ![b] = values]

(* Below decidedBelow, the leader takes the highest votes as decided. *)
DecidedAfter(fetched, read) == Max({Len(fetched)} \cup {p.decidedBelow - 1 : p \in read})

(* The read began in the active era `from`. Since then the leader has got the promises `read`, and has fetched decisions. It
   reads again if it has heard of a later active era (isOutdated). *)
HasRead(from, active, told, read, fetched) ==
  LET answered == {p.store : p \in read}
  IN  /\ \A p \in read : /\ from <= p.activeThen
                         /\ Holds("reportActive") => p.active <= active
                         /\ Holds("fetchDeleted") => Len(fetched) >= p.firstVote - 1
      /\ LatestDecided(fetched) - 1 <= active
      /\ IsReadQuorum(ConfigurationOf(IF from <= LatestDecided(fetched) THEN fetched ELSE Log, from), answered)
      /\ \A i \in (Len(fetched) + 1)..DecidedAfter(fetched, read) : HighestVote(read, i).ballot > 0
      /\ HasReadAfter(from, active, told, fetched, WithSafeValues(fetched, read), answered)

(* Proposer.open. In the mode classic, the commands `new` follow the safe values: the 1c is also their 2a. *)
OpenWith(b, active, told, read, fetched, new) ==
  \E safe \in {WithSafeValues(fetched, read)} : \E log \in {Prefix(safe, DecidedAfter(fetched, read))} :
    \E values \in {IF Holds("newValuesLast") THEN safe \o new ELSE log \o new \o SubSeq(safe, Len(log) + 1, Len(safe))} :
      /\ ~IsStarted(b) /\ ~IsClosed(b)
      /\ Len(values) <= Scenario.instances
      /\ SelectSeq(new, IsChange) = <<>>
      /\ SendPhase1c(b, Max({active, told, LatestDecided(log)}), log, values, Max({p.adopted : p \in read}))
      /\ promises' = {p \in promises : p.ballot # b}
      /\ UNCHANGED <<acceptor, acked, master>>

Answers(b) == (SUBSET {p \in promises : p.ballot = b}) \ {{}}
NewValues(b) == IF Scenario.classic THEN UNION {[1..n -> Scenario.proposals[Leader(b)]] : n \in 0..Scenario.instances} ELSE {<<>>}

Open(b) ==
  /\ b \in {p.ballot : p \in promises}
  /\ \E newest \in {NewestActive}, fetched \in Learnable(b), told \in Told(b), read \in Answers(b) :
       \E from \in 0..newest : \E active \in from..(IF Holds("readAgain") THEN from ELSE newest) :
         /\ HasRead(from, active, told, read, fetched) = TRUE
         /\ \E new \in NewValues(b) : OpenWith(b, active, told, read, fetched, new)

-----------------------------------------------------------------------------
(* A leader in place. *)

(* Proposer.startNextBallot: no other ballot lies between the two, so it needs no phase 1. *)
StartNextBallot(c) ==
  /\ c.ballot + 1 \in Ballots \ Scenario.reading
  /\ ~IsClosed(c.ballot)
  /\ \E log \in Learnable(c.ballot), told \in Told(c.ballot) :
       LET old == written[c.ballot]
           window == IF Holds("carryWindow") THEN SubSeq(old, Len(log) + 1, Len(old)) ELSE <<>>
       IN  /\ Len(log) \in (c.firstUndecided - 1)..Len(old)
           /\ \E era \in {c.era, Max({c.era, told, LatestDecided(log)})} :
                /\ era = c.era => Scenario.nextBallotInSameEra
                /\ era < LatestDecided(log) => Scenario.classic \* it changes the era with its next phase 1
                /\ SendPhase1c(c.ballot + 1, era, log, log \o window, 0)
  /\ UNCHANGED <<acceptor, promises, acked, master>>

(* PrefixHolders: they have shown the log below a 1c of this leader and era, which a write quorum has stored. *)
Holders(c) ==
  UNION {WithPrefix(d, acked[d.ballot].by) : d \in {e \in phase1c : Leader(e.ballot) = Leader(c.ballot) /\ e.era = c.era /\ StoredByWriteQuorum(e)}}

(* ReconfigurationCoordinator.mayFollow: the era is active, or is pending and has handed the log over. *)
MayFollow(c, next) == c.era <= NewestActive \/ ~Holds("handOver") \/ IsWriteQuorum(next, Holders(c) \ next.auxiliaries)

(* Proposer.propose: a 2a for the next instance. *)
Propose(c, value) ==
  /\ Len(written[c.ballot]) < Scenario.instances
  /\ Holds("closeBallot") => ~IsClosed(c.ballot)
  /\ IsChange(value) => (~Scenario.hasMaster /\ value.expected = c.era /\ MayFollow(c, value.configuration))
  /\ written' = [written EXCEPT ![c.ballot] = Append(@, value)]
  /\ UNCHANGED <<acceptor, promises, phase1c, acked, master>>

-----------------------------------------------------------------------------
(* The master of Vertical Paxos: MasterState.apply. Each action is one compare-and-set. *)

SetMaster(state) == master' = state /\ UNCHANGED <<acceptor, promises, phase1c, written, acked>>

Register(b) ==
  /\ master.highest < b
  /\ SetMaster([master EXCEPT !.highest = b, !.registered = @ \cup {[leader |-> Leader(b), era |-> Len(master.eras)]}])

(* A leader asks in the ballot that follows its current one. The request may arrive at any later time. *)
MakeEra(b, change) ==
  /\ OfLeader(b) # {}
  /\ HasEffectAfter(change, Len(master.eras))
  /\ Holds("refuseLowerBallots") => master.highest <= b
  /\ SetMaster([master EXCEPT !.highest = Greater(@, b),
                              !.eras = Append(@, [leader |-> Leader(b), configuration |-> change.configuration])])

Complete(era) ==
  /\ era \in (master.complete + 1)..Len(master.eras)
  /\ Holds("completeWhenActive") => era <= NewestActive
  /\ SetMaster([master EXCEPT !.complete = era])

-----------------------------------------------------------------------------
(* PaxosAcceptor. Each action is one durable step, and its answer leaves after that. So a crash only loses messages. *)

(* activeThen is no part of the message. It lets Open say that the era in which a read began was active before the answers. *)
PromiseOf(a, b, omitted) ==
  LET state == acceptor[a]
  IN  [ballot |-> b, store |-> a, firstVote |-> state.firstVote, decidedBelow |-> state.decidedBelow, active |-> state.active,
       adopted |-> state.adopted, activeThen |-> NewestActive,
       votes |-> [i \in Instances |-> IF i \in omitted THEN NoVote ELSE state.votes[i]]]

(* The 1a is not modelled: any store may be asked at any time. *)
Promise(a, b) ==
  /\ acceptor[a].promised <= b
  /\ acceptor[a].last1c # b
  /\ acceptor' = [acceptor EXCEPT ![a].promised = b]
  /\ UNCHANGED <<phase1c, written, acked, master>>

Phase1b(a, b, omitted) ==
  /\ Promise(a, b)
  /\ omitted \subseteq acceptor[a].forgotten
  /\ promises' = IF IsStarted(b) THEN promises ELSE promises \cup {PromiseOf(a, b, omitted)}

(* An answer covers the instances that have a vote in this ballot or are decided here, up to the first gap after n. *)
RECURSIVE Covered(_, _, _)
Covered(state, b, n) ==
  IF n < Scenario.instances /\ (n + 1 < state.firstVote \/ state.votes[n + 1].ballot = b) THEN Covered(state, b, n + 1) ELSE n

(* A passive acceptor reports the prefix that the processes have. It must delete its votes there first, as a process does
   (PassiveAcceptorProxy.dropVotesOfEarlierEras). *)
HasPrefix(a, c, state) == state.firstVote >= c.firstUndecided \/ (a \in Scenario.passive /\ ~Holds("dropOldVotes"))

Acknowledge(a, c, state, decided) ==
  LET Answer(last) == [upTo |-> Covered(state, c.ballot, Greater(Greater(last.upTo, decided), c.firstUndecided - 1)),
                       hasPrefix |-> HasPrefix(a, c, state)]
  IN  \E by \in {[acked[c.ballot].by EXCEPT ![a] = Answer(@)]} : acked' = [acked EXCEPT ![c.ballot] = Tally(c, @, a, by)]

KnownActive(a, c) == IF a \in c.configuration.auxiliaries THEN acceptor[a].active..NewestActive ELSE {acceptor[a].active}

(* Stores the promise, the era, decidedBelow and the votes for the window together. An auxiliary that knows of an active
   era above the one that it has adopted forgets its votes below the 1c (forgetIfAuxiliary). They stay in its journal, and a
   restart may bring them back. So each later promise may report or omit them. *)
Phase1c(a, c, active) ==
  LET old == acceptor[a]
      forgets == a \in c.configuration.auxiliaries /\ (old.adopted < active \/ ~Holds("forgetEndedEras"))
      window == Greater(c.firstUndecided, old.firstVote)..c.windowEnd
      Vote(i) == IF i \in window THEN [ballot |-> c.ballot, value |-> written[c.ballot][i]] ELSE old.votes[i]
      below == IF forgets THEN {i \in 1..(c.firstUndecided - 1) : old.votes[i].ballot > 0} ELSE {}
      new == [promised |-> c.ballot, last1c |-> c.ballot, adopted |-> c.era, active |-> active, firstVote |-> old.firstVote,
              votes |-> [i \in Instances |-> Vote(i)], forgotten |-> (old.forgotten \ window) \cup below,
              decidedBelow |-> IF Holds("decidedBelow") THEN Greater(old.decidedBelow, c.firstUndecided) ELSE old.decidedBelow]
  IN  /\ old.promised <= c.ballot
      /\ old.last1c # c.ballot
      /\ old.adopted <= c.era
      /\ Votes(c.configuration, a)
      /\ acceptor' = [acceptor EXCEPT ![a] = new]
      /\ Acknowledge(a, c, acceptor'[a], 0)
      /\ UNCHANGED <<promises, phase1c, written, master>>

(* It votes only in the ballot whose 1c it has stored. *)
IsIn(a, c) == acceptor[a].promised = c.ballot /\ acceptor[a].last1c = c.ballot

Phase2b(a, c, i) ==
  /\ IsIn(a, c)
  /\ i > c.windowEnd /\ i \in acceptor[a].firstVote..Len(written[c.ballot])
  /\ acceptor' = [acceptor EXCEPT ![a].votes[i] = [ballot |-> c.ballot, value |-> written[c.ballot][i]], ![a].forgotten = @ \ {i}]
  /\ Acknowledge(a, c, acceptor'[a], 0)
  /\ UNCHANGED <<promises, phase1c, written, master>>

(* discardVotesUpTo: the decided values up to n are in this node's log, so the votes go. For an auxiliary, forgetVotesUpTo. *)
DiscardVotes(a, n) ==
  /\ n \in acceptor[a].firstVote..Scenario.instances
  /\ IsDecided(n) = TRUE
  /\ acceptor' = [acceptor EXCEPT ![a].firstVote = n + 1, ![a].decidedBelow = Greater(@, n + 1), ![a].forgotten = @ \ (1..n),
                                  ![a].votes = [i \in Instances |-> IF i <= n THEN NoVote ELSE @[i]]]
  /\ LET current == {c \in phase1c : IsIn(a, c)}
     IN  IF current = {} THEN UNCHANGED acked ELSE \E c \in current : Acknowledge(a, c, acceptor'[a], 0)
  /\ UNCHANGED <<promises, phase1c, written, master>>

(* A 2b does not wait for DecidedUpTo. So it may cover decisions whose older votes are back after a crash. *)
AcknowledgeDecided(a, c, n) ==
  /\ IsIn(a, c)
  /\ IsDecided(n) = TRUE
  /\ Acknowledge(a, c, acceptor[a], n)
  /\ UNCHANGED <<acceptor, promises, phase1c, written, master>>

-----------------------------------------------------------------------------
(* Large scenarios leave out steps that multiply the states: promises that are repeated or come after the 1c, learning before
   the first 1c, and AcknowledgeDecided. *)
Next ==
  \/ \E b \in Scenario.reading : Open(b)
  \/ \E c \in phase1c : StartNextBallot(c) \/ \E value \in Scenario.proposals[Leader(c.ballot)] : Propose(c, value)
  \/ \E a \in Stores, b \in Scenario.reading :
       /\ ~Scenario.everyStep => acceptor[a].promised < b /\ ~IsStarted(b)
       /\ Told(b) # {}
       /\ \E omitted \in SUBSET acceptor[a].forgotten : Phase1b(a, b, omitted)
  \/ \E c \in phase1c : \E a \in {s \in Stores : acceptor[s].promised <= c.ballot} :
       IF acceptor[a].last1c # c.ballot THEN \E active \in KnownActive(a, c) : Phase1c(a, c, active)
       ELSE \E i \in (c.windowEnd + 1)..Len(written[c.ballot]) :
              \/ acceptor[a].votes[i].ballot # c.ballot /\ Phase2b(a, c, i)
              \/ Scenario.everyStep /\ AcknowledgeDecided(a, c, i)
  \/ \E a \in Stores : (~Scenario.everyStep => acceptor[a].last1c > 0) /\ DiscardVotes(a, acceptor[a].firstVote)
  \/ /\ Scenario.hasMaster
     /\ \/ \E b \in Ballots : IF b % Scenario.base = 0 THEN Register(b)
                              ELSE \E change \in Scenario.proposals[Leader(b)] : MakeEra(b, change)
        \/ \E era \in DOMAIN master.eras : Complete(era)

Spec == Init /\ [][Next]_vars

(* No two leaders deliver different values in one instance. *)
Agreement ==
  LET logs == {Decided(c) : c \in phase1c}
  IN  \A log, longer \in logs : Len(log) <= Len(longer) => log = Prefix(longer, Len(log))

(* Once a write quorum has stored a 1c, no higher ballot uses an earlier era. *)
NoStaleEra == \A c \in phase1c : StoredByWriteQuorum(c) => \A d \in phase1c : d.ballot > c.ballot => d.era >= c.era

(* Proposer.open asserts this; a node stops if it is false. *)
NoEraBelowAdopted == \A c \in phase1c : c.era >= c.adoptedInRead

Safe == Agreement /\ NoStaleEra /\ NoEraBelowAdopted
=============================================================================
