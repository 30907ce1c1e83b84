package io.synod.compatibility.surface;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics of a page for Prometheus, with their types and tags. */
final class Metrics {
  private static final Pattern TYPE = Pattern.compile("# TYPE (\\w+) (\\w+)");
  private static final Pattern SAMPLE = Pattern.compile("(\\w+)(?:\\{(.*)})? \\S+");
  private static final Pattern TAG = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  /** Of the process only what dashboard and alerts use: the rest depends on the JVM. */
  private static final Pattern PROMISED =
      Pattern.compile("synod_.*|jvm_memory_(used|max)_bytes|jvm_gc_(live|max)_data_size_bytes");
  /** Tags whose values come from the cluster, the JVM or Micrometer. */
  private static final Set<String> OPEN = Set.of("peer", "acceptor", "id", "cluster_id", "le");

  private Metrics() {}

  static Listing of(String page) {
    Listing listing = new Listing();
    for (String line : page.lines().toList()) {
      Matcher type = TYPE.matcher(line);
      Matcher sample = SAMPLE.matcher(line);
      if (type.matches() && PROMISED.matcher(type.group(1)).matches()) {
        listing.add(type.group(1), "is " + type.group(2));
      } else if (sample.matches() && PROMISED.matcher(sample.group(1)).matches()) {
        listing.add(sample.group(1));
        TAG.matcher(String.valueOf(sample.group(2))).results().forEach(tag ->
            // A new tag splits the series, and queries that join two metrics no longer match.
            listing.add(sample.group(1), Facts.needs(Facts.openTag(tag.group(1))),
                OPEN.contains(tag.group(1)) ? Facts.openTag(tag.group(1))
                    : Facts.tag(tag.group(1), tag.group(2))));
      }
    }
    return listing;
  }
}
