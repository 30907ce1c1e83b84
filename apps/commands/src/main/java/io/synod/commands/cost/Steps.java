package io.synod.commands.cost;

/** The messages and forced writes that have led, one after the other, from a request to now. */
record Steps(int request, int delays, int forces) {
  static final Steps NONE = new Steps(0, 0, 0);

  Steps plus(int moreDelays, int moreForces) {
    return new Steps(request, delays + moreDelays, forces + moreForces);
  }
}
