package io.synod.testkit.oracle;

import java.util.Locale;

/** What a violated property means for the module under test. */
public enum Aspect {
  /** Something has happened that must never happen: the module is wrong. */
  SAFETY,
  /** Something that must happen in the end has not, although there was plenty of time. */
  PROGRESS,
  /** The run needed more bytes, messages, space or time than Synod's own modules may. */
  COST;

  /** Its name in reports and options. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** A property that is not listed counts as safety, so that it is never switched off. */
  static Aspect of(String property) {
    return switch (property) {
      case "AuxiliaryStaysSmall", "BytesPerDecidedByte", "DeadlinesPrompt", "GroupsRest",
          "JournalsBounded", "LargeCommandApplied", "LeaderDecidesInTime", "QuietWhenIdle",
          "LeadershipRests", "PlacementRests", "SettlesDown", "SickHostAvoided",
          "StableWhileHealthy", "SteadyService" -> COST;
      case "AcceptedChangeWorks", "BoundedTraffic", "ChangeEnds", "EventuallyOneLeader", "Liveness",
          "ManualWorks", "ProgressWithQuorum", "ProgressWithinTolerance", "ReadyServes",
          "StallIsReported", "StopsOnlyForCause", "StrangerSaysSo", "StrangerStopsNobody",
          "GoalChoosesFit", "GoalReplacesUnfit", "LaggingLeaderLeaves", "OverloadIsRefused",
          "LeadersWorkEnds", "LastReplicaIsKept", "SlowMachineCostsNothing",
          "SlowMachineIsReported", "OwnJournalIsApplied", "PlanAgrees", "ServingHasQuorum",
          "DamageIsFound", "NoFalseAlarm", "ToleratesWhatItSays", "WorkingGroupAvailable",
          "WritesAfterRest" -> PROGRESS;
      default -> SAFETY;
    };
  }
}
