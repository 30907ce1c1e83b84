package io.synod.commands.site;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.SitePath;
import io.synod.commands.cli.CommandFailedException;
import io.synod.quorum.Distances;
import io.synod.runtime.config.text.SettingText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The options that put the nodes of a command into sites. Wrong ones end it as wrong usage. */
public final class SiteOptions {
  @Option(names = "--sites", paramLabel = "SITE=N,…",
      description = "puts n1, n2, … into sites, as in eu=2,us=2,ap=2 or eu/a,eu/b,us/a; this also"
          + " gives the number of nodes")
  private String sites = "";

  @Option(names = "--round-trips", paramLabel = "A:B=TIME,…",
      description = "between the sites, as in eu:us=80ms,eu:ap=160ms; a time alone is for all"
          + " other pairs")
  private String roundTrips = "";

  public boolean hasSites() {
    return !sites.isEmpty();
  }

  public boolean isGiven() {
    return hasSites() || !roundTrips.isEmpty();
  }

  /** The processes of that configuration, with the given round trips. */
  public SiteLayout layoutOf(Configuration members) {
    List<Member> processes = members.members().stream().filter(Member::isProcess).toList();
    List<String> each = processes.stream().flatMap(member -> member.site().stream()).toList();
    return new SiteLayout(each, complete(distances(each), each));
  }

  /** The nodes that these options describe. The command's {@code --nodes} must agree. */
  public SiteLayout layout(CommandSpec command, int most) {
    List<String> each = new ArrayList<>();
    for (String entry : hasSites() ? sites.split(",", -1) : new String[0]) {
      String[] parts = entry.strip().split("=", 2);
      if (!SitePath.isValid(parts[0]) || parts.length > 1 && !parts[1].matches("[1-9][0-9]?")) {
        throw CommandFailedException.usage("--sites: expected a site and its number of nodes, as in"
            + " eu=2 or eu/a=1, but found '" + entry + "'");
      }
      each.addAll(Collections.nCopies(parts.length > 1 ? Integer.parseInt(parts[1]) : 1, parts[0]));
    }
    if (each.size() > most || hasSites() && contradictsNodes(command, each.size())) {
      throw CommandFailedException.usage("--sites " + sites + " has " + each.size() + " nodes, but "
          + (each.size() > most ? "at most " + most + " are possible" : "--nodes says otherwise"));
    } else if (each.stream().map(site -> SitePath.parts(site).size()).distinct().count() > 1) {
      throw CommandFailedException.usage("--sites " + sites + ": all sites need one name, as in"
          + " eu,us, or all need two, as in eu/a,us/a");
    }
    return new SiteLayout(each, complete(distances(each), each));
  }

  private static boolean contradictsNodes(CommandSpec command, int count) {
    OptionSpec nodes = command.commandLine().getParseResult().matchedOption("--nodes");
    return nodes != null && !nodes.stringValues().contains("" + count);
  }

  /** The given round trips, which must name only these sites. */
  public Distances distances(Collection<String> known) {
    try {
      Distances given = Distances.parse(roundTrips, SettingText::duration);
      if (!given.isEmpty() && known.isEmpty()) {
        throw new IllegalArgumentException("the members have no sites; add --sites eu,us,ap, or"
            + " write each before its name, as in eu/n1@host:7371");
      } else if (!given.unknown(known).isEmpty()) {
        throw new IllegalArgumentException("no member is in " + given.unknown(known).get(0)
            + "; the sites are " + known.stream().distinct().toList());
      }
      return given;
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage("--round-trips: " + e.getMessage(), e);
    }
  }

  /** Refuses round trips that lack a pair of these sites, unless there are none at all. */
  private static Distances complete(Distances distances, Collection<String> sites) {
    if (!distances.isEmpty() && !distances.missing(sites).isEmpty()) {
      throw CommandFailedException.usage("--round-trips lacks " + distances.missing(sites)
          + ": add each with its time, or one time for all other pairs, as in eu:us=80ms,150ms");
    }
    return distances;
  }

  /** These options as text, each after a space. */
  public String replay() {
    return (hasSites() ? " --sites " + sites : "")
        + (roundTrips.isEmpty() ? "" : " --round-trips " + roundTrips.replace(" ", ""));
  }
}
