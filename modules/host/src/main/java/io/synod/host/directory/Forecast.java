package io.synod.host.directory;

import io.synod.api.host.CopyMove;
import io.synod.api.host.GroupPlacement;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays an order and the moves after it on a copy of the directory. */
public final class Forecast {
  private Forecast() {}

  /** Refuses with an IllegalArgumentException, as the master would. */
  public static List<CopyMove> of(
      Entries entries, Placer.Absences hosts, Placer.Health health, Order order) {
    Directory trial = Directory.trial(entries);
    trial.run(order);
    Entries after = trial.entries();
    boolean rests = order instanceof Order.Delete || order instanceof Order.Create;
    while (!rests) {
      after.groups().stream().filter(group -> group.layout().moving())
          .forEach(group -> trial.run(new Order.Settle(group.id(), group.target())));
      List<Order.Place> next = Placer.allAtOnce(after, hosts, health);
      next.forEach(trial::run);
      rests = next.isEmpty();
    }
    return after.after(entries.version(), Integer.MAX_VALUE).groups().stream()
        .sorted(Comparator.comparing(group -> group.id().name()))
        .flatMap(group -> moves(entries.group(group.id().name()), group)).toList();
  }

  private static Stream<CopyMove> moves(Optional<GroupEntry> before, GroupEntry after) {
    if (after.layout().placement() != GroupPlacement.AUTOMATIC && before
        .filter(known -> known.revisionNumber() != after.revisionNumber()).isPresent()) {
      return ofReshaping(before.get(), after).stream();
    }
    List<Copy> old = before.map(group -> group.layout().copies()).orElse(List.of());
    List<Copy> now = after.layout().copies();
    return IntStream.range(0, Math.max(old.size(), now.size()))
        .filter(i -> !at(old, i).equals(at(now, i))).mapToObj(i -> new CopyMove(
            after.id().name(), at(old, i).map(Copy::host), at(now, i).map(Copy::host)));
  }

  /** The same for a new shape, in which copies may have other positions. */
  public static List<CopyMove> ofReshaping(GroupEntry before, GroupEntry after) {
    List<Copy> old = before.layout().copies();
    List<Copy> now = after.layout().copies();
    return Stream.concat(now.stream(), old.stream())
        .filter(copy -> old.contains(copy) != now.contains(copy)).map(Copy::host).distinct()
        .map(host -> new CopyMove(after.id().name(),
            Optional.of(host).filter(before.layout().hosts()::contains),
            Optional.of(host).filter(after.layout().hosts()::contains))).toList();
  }

  private static Optional<Copy> at(List<Copy> copies, int position) {
    return position < copies.size() ? Optional.of(copies.get(position)) : Optional.empty();
  }
}
