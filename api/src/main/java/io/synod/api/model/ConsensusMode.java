package io.synod.api.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Whether a leader repeats phase 1 for each proposal (Deconstructing Paxos, figures 6 and 21). */
public enum ConsensusMode {
  /** propose = read, then write: two round trips for each proposal. */
  CLASSIC,
  /** fastPropose = write only, while no higher ballot is seen. */
  FAST;

  /** The name used on the command line and in JSON. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The mode with that name; refuses an unknown name and lists the known ones. */
  public static ConsensusMode parse(String label) {
    for (ConsensusMode mode : values()) {
      if (mode.label().equals(label)) {
        return mode;
      }
    }
    throw new IllegalArgumentException("no consensus mode is named '" + label + "'; known: "
        + Arrays.stream(values()).map(ConsensusMode::label).collect(Collectors.joining(", ")));
  }
}
