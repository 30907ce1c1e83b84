package io.synod.tools.bench.failover;

import java.util.Locale;

/** What happens to which member. */
enum Failure {
  LEADER_KILLED(true, "KILL"),
  MEMBER_KILLED(false, "KILL"),
  LEADER_SILENT(true, "STOP"),
  MEMBER_SILENT(false, "STOP");

  final boolean ofLeader;
  final String signal;

  Failure(boolean ofLeader, String signal) {
    this.ofLeader = ofLeader;
    this.signal = signal;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
