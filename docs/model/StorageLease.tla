---------------------------- MODULE StorageLease ----------------------------
(* FischerLock: two processes take turns at plain storage. Clocks are exact and count ticks; LockTimings adds their drift.
   Each write takes effect less than W after its start. A process may pause for any time between two steps. *)
EXTENDS Integers
CONSTANT Broken
VARIABLES lock,   \* the process that the record names, or 0
          process
vars == <<lock, process>>

W == 2
Term == 4 * W + 1
Processes == {1, 2}
Off == -1

(* The timers count down to 0. `expiry` runs while the record that the process has seen is unchanged. *)
Out == [phase |-> "read", wait |-> 0, term |-> 0, expiry |-> Off, write |-> "none", due |-> 0]
Init == lock = 0 /\ process = [p \in Processes |-> Out]

Set(p, state) == process' = [process EXCEPT ![p] = state] /\ UNCHANGED lock
Writing(state, what) == [state EXCEPT !.write = what, !.due = W - 1]

Read(p, s) ==
  /\ s.phase = "read"
  /\ IF lock \in {0, p} \/ s.expiry = 0 THEN Set(p, [Out EXCEPT !.phase = "claim", !.wait = W + 1])
     ELSE s.expiry = Off /\ Set(p, [s EXCEPT !.expiry = IF Broken = "wholeTerm" THEN W ELSE Term])

Claim(p, s) == /\ s.phase = "claim" /\ (s.wait > 0 \/ Broken = "claimInTime")
               /\ Set(p, Writing([Out EXCEPT !.phase = "settle", !.term = Term], "lock"))

Settle(p, s) == s.phase = "settle" /\ s.wait = 0 /\ lock = p /\ Set(p, [s EXCEPT !.phase = "held"])

MayWrite(s) == s.phase = "held" /\ (s.term > W \/ Broken = "writeInTerm")
Use(p, s) == MayWrite(s) /\ \/ Set(p, Writing(s, "block"))
                            \/ Set(p, Writing([s EXCEPT !.term = Term], "lock"))
                            \/ Set(p, Writing(Out, "release"))

TakeEffect(p, s) ==
  LET settles == s.phase = "settle" /\ Broken # "settle"
      after == [s EXCEPT !.write = "none", !.due = 0, !.wait = IF settles THEN 2 * W ELSE 0]
  IN  IF s.write = "block" THEN Set(p, after)
      ELSE /\ lock' = IF s.write = "lock" THEN p ELSE 0
           /\ process' = [process EXCEPT ![p] = after, ![3 - p].expiry = Off]

Down(timer) == IF timer > 0 THEN timer - 1 ELSE timer
Tick == /\ \A p \in Processes : process[p].write = "none" \/ process[p].due > 0 \/ Broken = "boundedWrites"
        /\ process' = [p \in Processes |-> [process[p] EXCEPT !.wait = Down(@), !.term = Down(@), !.expiry = Down(@), !.due = Down(@)]]
        /\ UNCHANGED lock

Next == \/ Tick
        \/ \E p \in Processes : LET s == process[p]
                                IN  IF s.write # "none" THEN TakeEffect(p, s)
                                    ELSE Read(p, s) \/ Claim(p, s) \/ Settle(p, s) \/ Use(p, s) \/ Set(p, Out)
Spec == Init /\ [][Next]_vars

OneWriter == \E p \in Processes : ~MayWrite(process[p]) /\ process[p].write # "block"
=============================================================================
