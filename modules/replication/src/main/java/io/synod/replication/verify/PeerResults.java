package io.synod.replication.verify;

import io.synod.api.message.ReplicationMessage.RequestResults;
import io.synod.api.message.ReplicationMessage.ResultList;
import io.synod.api.message.ReplicationMessage.ResultSum;
import io.synod.api.model.InstanceId;
import io.synod.replication.apply.ResultHashes;
import java.util.Optional;

/**
 * Compares the results of this replica with those of one peer, until either of them restarts or
 * restores a snapshot. Their sums begin at different instances, but keep their distance as long as
 * the results are equal. So a lost report hides nothing. Loop thread only.
 */
final class PeerResults {
  private final ResultHashes own;
  private final InstanceId ownOrigin;
  private final ResultSum first;
  /** A report of instances that this replica has not applied yet. */
  private Optional<ResultSum> ahead = Optional.empty();
  private State state = new Unknown();

  private sealed interface State {}

  private record Unknown() implements State {}

  private record Equal(InstanceId upTo, long distance) implements State {}

  /** They differ in {@code range}. The hashes up to {@code searched} have not shown where. */
  private record Searching(RequestResults range, InstanceId searched) implements State {
    String where() {
      return "first in the instances " + range.after().next() + " to " + range.upTo();
    }
  }

  private record Different(String where) implements State {}

  PeerResults(ResultHashes own, ResultSum first) {
    this.own = own;
    this.ownOrigin = own.origin();
    this.first = first;
  }

  /** Whether this replica has restored a snapshot since. */
  boolean isOutdated() {
    return !ownOrigin.equals(own.origin());
  }

  boolean isContinuedBy(ResultSum report) {
    return !isOutdated() && first.run() == report.run() && first.after().equals(report.after());
  }

  void add(ResultSum report) {
    catchUp();
    if (!own.last().before(report.upTo())) {
      compare(report);
    } else if (ahead.isEmpty()) {
      ahead = Optional.of(report);
    }
  }

  /** Compares the report that has waited, if that is possible now. */
  void catchUp() {
    ahead.filter(report -> !own.last().before(report.upTo())).ifPresent(report -> {
      ahead = Optional.empty();
      compare(report);
    });
  }

  private void compare(ResultSum report) {
    compare(report.after(), 0);
    compare(report.upTo(), report.sum());
  }

  private void compare(InstanceId at, long theirs) {
    own.sumAt(at).ifPresent(ours -> {
      if (state instanceof Unknown) {
        state = new Equal(at, theirs - ours);
      } else if (state instanceof Equal equal && equal.upTo.before(at)) {
        state = theirs - ours == equal.distance ? new Equal(at, equal.distance)
            : new Searching(new RequestResults(equal.upTo, at), equal.upTo);
      }
    });
  }

  /** What to ask the peer, while the command that differs is not known. */
  Optional<RequestResults> question() {
    return state instanceof Searching search
        ? Optional.of(new RequestResults(search.searched, search.range.upTo())) : Optional.empty();
  }

  /** Takes an answer of the peer; false if it is an old one. */
  boolean search(ResultList list) {
    if (!(state instanceof Searching search) || list.after().before(search.searched)) {
      return false;
    }
    boolean hasNoGap = list.after().equals(search.range.after()) && own.keepsAllAfter(list.after());
    Optional<String> command =
        list.instances().stream().flatMap(one -> own.differenceTo(one).stream()).findFirst();
    InstanceId upTo = search.range.upTo();
    InstanceId end = list.instances().stream().map(ResultList.Hashes::instance)
        .filter(search.searched::before).reduce(InstanceId::max).orElse(upTo);
    if (command.isPresent()) {
      state = new Different(
          (hasNoGap ? "first at " : search.where() + ", and for example at ") + command.get());
    } else if (end.before(upTo)) {
      state = new Searching(hasNoGap ? new RequestResults(end, upTo) : search.range, end);
    } else {
      state = new Different(search.where());
    }
    return true;
  }

  /** Where the results differ, if they do. */
  Optional<String> difference() {
    if (state instanceof Searching search) {
      return Optional.of(search.where());
    }
    return state instanceof Different found ? Optional.of(found.where) : Optional.empty();
  }
}
