------------------------------- MODULE Trace -------------------------------
(* Follows a run of the simulator. Each of its steps must be an action of ReconfigPaxos with the recorded result, or a claim
   that is true in the model's state. TLC stops at the first step that is neither. TraceModule.java writes the constants. *)
EXTENDS ReconfigPaxos

CONSTANT Recorded
VARIABLE done \* how many steps the model has followed

Steps == Recorded \* evaluated once
Claim(fact) == fact = TRUE /\ UNCHANGED vars
Phase1cOf(b) == {c \in phase1c : c.ballot = b}

Matches(c, values, e) ==
  /\ c.ballot = e.ballot /\ c.era = e.era /\ c.configuration = e.configuration /\ c.firstUndecided = e.first
  /\ SubSeq(values[c.ballot], c.firstUndecided, c.windowEnd) = e.values
HasSent(e) == \E c \in phase1c' : Matches(c, written', e)

(* The trace does not say which of the promises the leader has used. Any set that explains its 1c will do. *)
Opens(e) ==
  \E fetched \in {log \in Learnable(e.ballot) : Len(log) = e.first - 1}, told \in Told(e.ballot) :
    LET values == fetched \o e.values
        Explains(read) ==
          LET safe == WithSafeValues(fetched, read)
          IN  /\ \A p \in read : p.store \in e.heard
              /\ DecidedAfter(fetched, read) = Len(fetched)
              /\ HasRead(e.from, e.from, told, read, fetched)
              /\ Len(safe) <= Len(values) /\ safe = Prefix(values, Len(safe))
              /\ \A i \in (Len(safe) + 1)..Len(values) : e.classic /\ values[i] \in e.proposed /\ ~IsChange(values[i])
    IN  /\ (\E read \in Answers(e.ballot) : Explains(read)) = TRUE
        /\ \E read \in {CHOOSE some \in Answers(e.ballot) : Explains(some)} :
             OpenWith(e.ballot, e.from, told, read, fetched, SubSeq(values, Len(WithSafeValues(fetched, read)) + 1, Len(values)))
        /\ HasSent(e)

(* A 1b has the votes from the instance on that the 1a asked for. *)
Requests == {Steps[n] : n \in {m \in DOMAIN Steps : Steps[m].kind = "Phase1a"}}
Reports(e) ==
  LET state == acceptor[e.store]
      omitted == state.forgotten \ {vote[1] : vote \in e.votes}
      asked == CHOOSE request \in Requests : request.ballot = e.ballot
      voted == {i \in (asked.first..Scenario.instances) \ omitted : state.votes[i].ballot > 0}
  IN  /\ state.promised = e.ballot
      /\ e.votes = {<<i, state.votes[i].ballot, state.votes[i].value>> : i \in voted}
      /\ e.firstVote = state.firstVote /\ e.decidedBelow = state.decidedBelow
      /\ e.adopted = state.adopted /\ e.active >= state.active
      /\ Phase1b(e.store, e.ballot, omitted)

Stores1c(e, c) ==
  \E active \in {IF e.store \in c.configuration.auxiliaries THEN e.active ELSE acceptor[e.store].active} :
    Matches(c, written, e) /\ active \in KnownActive(e.store, c) /\ Phase1c(e.store, c, active)

Acknowledges(e, c) ==
  IF acked[c.ballot].by[e.store].upTo >= e.upTo THEN UNCHANGED vars
  ELSE /\ \E n \in {Len(Log)} : AcknowledgeDecided(e.store, c, IF n < e.upTo THEN n ELSE e.upTo)
       /\ acked'[c.ballot].by[e.store].upTo >= e.upTo

Follows(e) ==
  CASE e.kind = "Promise" -> Promise(e.store, e.ballot) /\ UNCHANGED promises \* its 1b is lost, or is a later step
    [] e.kind = "Phase1b" -> Reports(e)
    [] e.kind = "Open" -> Opens(e)
    [] e.kind = "StartNextBallot" -> \E c \in Phase1cOf(e.ballot - 1) : StartNextBallot(c) /\ HasSent(e)
    [] e.kind = "Phase1c" -> \E c \in Phase1cOf(e.ballot) : Stores1c(e, c)
    [] e.kind = "Propose" -> \E c \in Phase1cOf(e.ballot) : Len(written[e.ballot]) + 1 = e.instance /\ Propose(c, e.value)
    [] e.kind = "Phase2b" -> \E c \in Phase1cOf(e.ballot) : Phase2b(e.store, c, e.instance) /\ written[e.ballot][e.instance] = e.value
    [] e.kind = "Acknowledge" -> \E c \in Phase1cOf(e.ballot) : Acknowledges(e, c)
    [] e.kind = "DiscardVotes" -> DiscardVotes(e.store, e.upTo)
    [] e.kind = "Register" -> Register(e.ballot)
    [] e.kind = "MakeEra" -> MakeEra(e.ballot, Reconfigure(e.era - 1, e.configuration))
    [] e.kind = "Complete" -> Complete(e.era)
    [] e.kind = "Phase1a" -> Claim(Told(e.ballot) # {})
    [] e.kind = "Phase2a" -> Claim(e.instance <= Len(written[e.ballot]) /\ written[e.ballot][e.instance] = e.value)
    [] e.kind = "Confirm" -> Claim(acceptor[e.store].promised <= e.ballot)
    [] e.kind = "Chosen" -> Claim(\E c \in Phase1cOf(e.ballot) : Len(Decided(c)) >= e.upTo)
    [] e.kind = "Deliver" -> Claim(\E log \in {Log} : e.instance <= Len(log) /\ log[e.instance] = e.value)
    [] e.kind = "Activate" -> Claim(e.era <= NewestActive /\ ConfigurationOf(Log, e.era) = e.configuration)
    [] e.kind = "Crash" -> UNCHANGED vars \* later answers must agree with the durable state
    [] e.kind = "End" -> Claim(Safe)      \* a violation would last, so one check is enough

TraceInit == Init /\ done = 0
TraceNext == done < Len(Steps) /\ (\E e \in {Steps[done + 1]} : Follows(e)) /\ done' = done + 1
=============================================================================
