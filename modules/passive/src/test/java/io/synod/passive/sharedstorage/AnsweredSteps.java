package io.synod.passive.sharedstorage;

import io.synod.api.model.Ballot;
import io.synod.api.model.Vote;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.api.storage.DurableRecord.Voted;
import java.util.ArrayList;
import java.util.List;

/** The steps that an acceptor did not refuse, and what is wrong with all of them together. */
final class AnsweredSteps {
  private final List<Vote> votes = new ArrayList<>();
  private final List<MergedBlocks> promises = new ArrayList<>();
  private final List<Ballot> ballots = new ArrayList<>();

  void add(BlockUpdate update, MergedBlocks merged) {
    if (update.records().get(0) instanceof Voted voted) {
      votes.add(new Vote(voted.first(), voted.ballot(), voted.values().get(0)));
    } else if (update.records().get(0) instanceof Promised promised) {
      ballots.add(promised.ballot());
      promises.add(merged);
    }
  }

  int size() {
    return votes.size() + ballots.size();
  }

  /** The first promise that knows nothing of a vote in a lower ballot, or is gone at the end. */
  String validationError(MergedBlocks end) {
    for (int i = 0; i < ballots.size(); i++) {
      if (end.promised().before(ballots.get(i))) {
        return "the promise of " + ballots.get(i) + " is lost";
      }
      for (Vote vote : votes) {
        if (vote.ballot().before(ballots.get(i)) && !knows(promises.get(i), vote)) {
          return ballots.get(i) + " was promised without " + vote;
        }
      }
    }
    for (Vote vote : votes) {
      if (!knows(end, vote)) {
        return vote + " is lost";
      }
    }
    return "";
  }

  private static boolean knows(MergedBlocks merged, Vote vote) {
    return merged.votes().stream().anyMatch(known ->
        known.instance().equals(vote.instance()) && !known.ballot().before(vote.ballot()));
  }
}
