---------------------------- MODULE Withdrawal ----------------------------
(* CommandWindow: a client gives up command 1, which full disks refuse, so that command 2 can pass.
   The client may miss a refusal. What a node has taken may enter the log at any later time, repeatedly, or never. *)
EXTENDS Integers, Sequences
CONSTANT Broken
VARIABLES place,    \* the session and the number of each command
          sent,     \* the commands that were sent
          unsure,   \* those of which the client has not seen each copy refused
          taken,    \* the entries that nodes have
          decided,  \* for each session, the command with each number
          effects,  \* the commands in the order in which they have taken effect
          told      \* the outcomes that the callers have got
vars == <<place, sent, unsure, taken, decided, effects, told>>

Commands == {1, 2}
Withdrawn == 0
At(session, number) == [session |-> session, number |-> number]

Init == /\ place = [c \in Commands |-> At(1, c)] /\ sent = {} /\ unsure = {} /\ taken = {}
        /\ decided = <<<<>>, <<>>>> /\ effects = <<>> /\ told = [c \in Commands |-> "open"]

Transmit(c, content) ==
  /\ told[c] = "open" /\ sent' = sent \cup {c} /\ 1 \in sent'
  /\ \/ UNCHANGED <<unsure, taken>>
     \/ unsure' = unsure \cup {c} /\ taken' \in {taken, taken \cup {[at |-> place[c], content |-> content]}}
  /\ UNCHANGED <<place, decided, effects>>
Tell(c, outcome) == told' = [told EXCEPT ![c] = outcome]

Send(c) == Transmit(c, c) /\ UNCHANGED told
Withdraw == 1 \in unsure /\ Transmit(1, Withdrawn) /\ IF Broken = "awaitWithdrawal" THEN Tell(1, "rejected") ELSE UNCHANGED told
Reject == /\ told[1] = "open" /\ 1 \in sent /\ (1 \notin unsure \/ Broken = "allCopiesRefused") /\ Tell(1, "rejected")
          /\ place' = [place EXCEPT ![2] = IF 2 \in sent /\ Broken # "newSession" THEN At(2, 1) ELSE At(1, 1)]
          /\ UNCHANGED <<sent, unsure, taken, decided, effects>>

Apply(entry) == /\ entry.at.number = Len(decided[entry.at.session]) + 1
                /\ decided' = [decided EXCEPT ![entry.at.session] = Append(@, entry.content)]
                /\ effects' = IF entry.content = Withdrawn THEN effects ELSE Append(effects, entry.content)
                /\ UNCHANGED <<place, sent, unsure, taken, told>>
Answer(c) == LET log == decided[place[c].session]
             IN  /\ told[c] = "open" /\ c \in sent /\ place[c].number <= Len(log)
                 /\ Tell(c, IF log[place[c].number] = Withdrawn THEN "rejected" ELSE "applied")
                 /\ UNCHANGED <<place, sent, unsure, taken, decided, effects>>

Next == Withdraw \/ Reject \/ (\E c \in Commands : Send(c) \/ Answer(c)) \/ (\E entry \in taken : Apply(entry))
Spec == Init /\ [][Next]_vars

TrueOutcomes == /\ effects \in {<<>>, <<1>>, <<2>>, <<1, 2>>}
                /\ \A c \in Commands : told[c] # "open" => (told[c] = "applied" <=> \E i \in DOMAIN effects : effects[i] = c)
=============================================================================
