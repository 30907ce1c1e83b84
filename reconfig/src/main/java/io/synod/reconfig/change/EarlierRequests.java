package io.synod.reconfig.change;

import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the requests of releases up to level 6. These may compute a change from an older
 * configuration than that of the era which they name, and so undo later changes. The request does
 * not show that. But its node also tells all members the command, as an operator would type it.
 */
final class EarlierRequests {
  private EarlierRequests() {}

  /**
   * What the request would alter although its command does not name it.
   *
   * @param notice the command, perhaps followed by a colon and what the change waits for
   */
  static Optional<String> unnamed(String notice, Configuration before, Configuration wanted) {
    List<String> words = List.of(notice.split(": ", 2)[0].split(" ", -1));
    String verb = words.get(0);
    if (!List.of("add", "remove", "replace", "set", "quorum", "mode").contains(verb)) {
      return Optional.empty();
    }
    List<NodeId> others = Stream.concat(before.ids().stream(), wanted.ids().stream()).distinct()
        .filter(id -> !before.member(id).map(Seat::of).equals(wanted.member(id).map(Seat::of)))
        .filter(id -> words.stream().skip(1)
            .noneMatch(word -> word.equals(id.name()) || word.startsWith(id.name() + "@")))
        .toList();
    if (!others.isEmpty() && !verb.equals("set")) {
      return Optional.of("the members " + others);
    } else if (!before.quorum().equals(wanted.quorum())
        && !verb.equals("quorum") && !words.contains("--quorum")) {
      return Optional.of("the quorums");
    } else if (!before.mode().equals(wanted.mode()) && !verb.equals("mode")) {
      return Optional.of("the mode");
    }
    return before.authority().equals(wanted.authority())
        ? Optional.empty() : Optional.of("the authority");
  }
}
