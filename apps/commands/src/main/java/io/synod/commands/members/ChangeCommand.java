package io.synod.commands.members;

import io.synod.api.membership.Change;
import io.synod.api.membership.Seat;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.node.variant.VariantText;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.VariantLookup;
import io.synod.runtime.config.VariantTarget;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * A kind of change as a subcommand. Under {@code members} the change is made; under {@code plan} it
 * is only planned.
 */
@Command(sortOptions = false, mixinStandardHelpOptions = true)
abstract class ChangeCommand implements Callable<Integer> {
  /** Makes or plans the change. */
  interface Taker {
    /** Blocks until done; returns the exit code. */
    int take(Change change);
  }

  @ParentCommand
  private Taker parent;

  @Override
  public Integer call() {
    return parent.take(change());
  }

  /** The change that the arguments describe; wrong usage names the wrong argument. */
  abstract Change change();

  private static Seat seat(String text) {
    return OptionValues.parse("ID@H:P", text, Seat::parse);
  }

  static List<Seat> seats(String text) {
    return Stream.of(text.split(",", -1)).map(ChangeCommand::seat).toList();
  }

  private static NodeId id(String text) {
    return OptionValues.parse("ID", text, NodeId::of);
  }

  /** {@code add ID@H:P}. */
  @Command(name = "add", description = {"Adds a member, after it has caught up with the log.",
      "Append =learner to the address for a member that learns and does not vote.",
      "If the members have sites, write the site before the id, as in eu/n4@host:7371."},
      footer = {"", "Example: ${COMMAND-FULL-NAME} --server 127.0.0.1:8371 n4@127.0.0.1:7374"})
  static final class Add extends ChangeCommand {
    @Parameters(paramLabel = "ID@H:P", description = "id and replication address of the new member")
    private String seat;

    @Override
    Change change() {
      return new Change.Add(seat(seat));
    }
  }

  /** {@code remove ID}. */
  @Command(name = "remove", description = "Removes a member.",
      footer = {"", "Example: ${COMMAND-FULL-NAME} --server 127.0.0.1:8371 n1"})
  static final class Remove extends ChangeCommand {
    @Parameters(paramLabel = "ID", description = "the member to remove")
    private String id;

    @Override
    Change change() {
      return new Change.Remove(id(id));
    }
  }

  /** {@code replace OLD ID@H:P}. */
  @Command(name = "replace", description = {"Replaces a member by another node, in one step.",
      "Use the member's own id if it has lost its disk or has a new address."},
      footer = {"", "Example: ${COMMAND-FULL-NAME} --server 127.0.0.1:8371 n2 n4@127.0.0.1:7374"})
  static final class Replace extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "OLD", description = "the member to remove")
    private String old;
    @Parameters(index = "1", paramLabel = "ID@H:P",
        description = "id and replication address of the new member")
    private String seat;

    @Override
    Change change() {
      return new Change.Replace(id(old), seat(seat));
    }
  }

  /** Blanks mean nothing, as in {@code synod.quorum}. */
  private static String quorums(String spec) {
    return spec.replaceAll("\\s", "");
  }

  /** {@code set ID@H:P,…}. */
  @Command(name = "set", description = "Replaces all members by the given ones, in one step.",
      footer = {"", "Example: ${COMMAND-FULL-NAME} --server 127.0.0.1:8371"
          + " n4@127.0.0.1:7374,n5@127.0.0.1:7375,n6@127.0.0.1:7376"})
  static final class Set extends ChangeCommand {
    @Parameters(paramLabel = "ID@H:P,…", description = "ids and replication addresses of all"
        + " members")
    private String seats;
    @Option(names = "--quorum", paramLabel = "SPEC", description = "also changes the quorums")
    private String quorum;

    @Override
    Change change() {
      List<Seat> all = seats(seats);
      return quorum == null
          ? new Change.SetMembers(all) : new Change.SetWithQuorum(all, quorums(quorum));
    }
  }

  /** {@code quorum SPEC}. */
  @Command(name = "quorum", description = "Changes the quorums and keeps the members.",
      footer = {"", "Example: ${COMMAND-FULL-NAME} --server 127.0.0.1:8371 flexible:read=2"})
  static final class Quorum extends ChangeCommand {
    @Parameters(paramLabel = "SPEC", description = "majority, all, sites:write=2/1,"
        + " flexible:write=2 or weighted:n1=2,n2=1,n3=1")
    private String spec;

    @Override
    Change change() {
      return new Change.Quorum(quorums(spec));
    }
  }

  /** {@code mode classic|fast}. */
  @Command(name = "mode", description = {"Changes the consensus mode and keeps the members.",
      "fast: one round trip per command; classic: two, because it reads before it writes."},
      footer = {"", "Example: ${COMMAND-FULL-NAME} --server 127.0.0.1:8371 classic"})
  static final class Mode extends ChangeCommand {
    @Parameters(paramLabel = "MODE", description = "classic or fast")
    private String mode;

    @Override
    Change change() {
      return new Change.Mode(OptionValues.parse("MODE", mode, ConsensusMode::parse));
    }
  }

  /** {@code variant NAME}. */
  @Command(name = "variant", description = {
      "Changes to the quorums, the mode and the authority of a variant, in one step.",
      "For vertical-paxos, all nodes must have synod.master.servers first."},
      footer = {"", "Example: ${COMMAND-FULL-NAME} --server 127.0.0.1:8371 vertical-paxos"})
  static final class Variant extends ChangeCommand {
    @Parameters(paramLabel = "NAME", description = OptionValues.VARIANT_HELP)
    private String name;

    @Option(names = "--members", paramLabel = "ID@H:P,…", description = "also replaces all members"
        + " by these; by default they stay, and get the roles that the variant needs")
    private String seats;

    @Override
    Change change() {
      return new Change.Variant(forNode(), seats == null ? List.of() : seats(seats));
    }

    /** A path means a file on this machine. A name is looked up by the node. */
    private String forNode() {
      return !VariantText.mayHavePath(name) ? name : OptionValues.parse("NAME", name, path -> {
        Catalog catalog = ConfigurationLoader.catalog();
        return VariantTarget.of(catalog, VariantLookup.variant(
            VariantLookup.here(catalog).compose(path, warning -> { }))).asMixture();
      });
    }
  }
}
