package io.synod.admin;

import io.synod.admin.http.AdminRequest;
import io.synod.api.host.GroupStatus;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The groups that the parameters of a request ask for. Wrong ones are refused at once. */
final class GroupSearch {
  private static final int USUAL_PAGE = 100;
  private static final int MAX_OFFSET = 999_999_999;
  /** The worst first. */
  private static final String LETTERS = "udmar";

  private final Predicate<GroupStatus> wanted;
  private final boolean byName;
  private final int offset;
  private final int limit;

  GroupSearch(AdminRequest request) {
    String part = request.optional("search").orElse("").toLowerCase(Locale.ROOT);
    Optional<String> host = request.optional("host");
    this.wanted = request.optional("state").map(GroupSearch::inState).orElse(group -> true)
        .and(group -> group.info().id().name().toLowerCase(Locale.ROOT).contains(part))
        .and(group -> host.isEmpty()
            || Stream.concat(group.info().hosts().stream(), group.info().leaving().stream())
                .anyMatch(place -> place.name().equals(host.get())));
    this.byName = switch (request.optional("order").orElse("problems")) {
      case "name" -> true;
      case "problems" -> false;
      default -> throw new IllegalArgumentException("expected problems or name as order");
    };
    this.offset = request.number("offset", 0, MAX_OFFSET);
    this.limit = request.number("limit", USUAL_PAGE, AdminRoute.MAX_PAGE);
  }

  private static Predicate<GroupStatus> inState(String state) {
    return switch (state) {
      case "healthy", "degraded", "unavailable" ->
          group -> HostView.label(group.health()).equals(state);
      case "moving" -> group -> group.info().moving();
      default -> throw new IllegalArgumentException(
          "expected healthy, degraded, unavailable or moving as state");
    };
  }

  Map<String, Object> page(HostView view) {
    List<GroupStatus> matching = view.overview().groups().stream().filter(wanted).toList();
    // Whether a group rests does not count, because that would change the pages all the time.
    Comparator<GroupStatus> order = Comparator.comparingInt(
        group -> byName ? 0 : Math.min(LETTERS.indexOf(letter(group)), LETTERS.indexOf('a')));
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("total", view.overview().groups().size());
    fields.put("matching", matching.size());
    fields.put("offset", offset);
    fields.put("groups",
        matching.stream().sorted(order).skip(offset).limit(limit).map(HostView::group).toList());
    return fields;
  }

  /** A letter for each group, in the order of their names; a capital if it matches. */
  Map<String, Object> grid(HostView view) {
    StringBuilder cells = new StringBuilder();
    view.overview().groups().forEach(group ->
        cells.append(wanted.test(group) ? Character.toUpperCase(letter(group)) : letter(group)));
    return Map.of("cells", cells.toString());
  }

  /** For unavailable, degraded, moving, active or resting. */
  private static char letter(GroupStatus group) {
    return switch (group.health()) {
      case UNAVAILABLE -> 'u';
      case DEGRADED -> 'd';
      case HEALTHY -> group.info().moving() ? 'm' : group.resting() ? 'r' : 'a';
    };
  }
}
