package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.broadcast.Batch;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.passive.BlockUpdate;
import io.synod.api.passive.MergedBlocks;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.passive.ProcessBlock;
import io.synod.api.plugin.Plugins;
import io.synod.api.storage.DurableRecord;
import io.synod.replication.log.LogEntry;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One passive acceptor with undecided votes of two processes, written and read through its plugin.
 * A cluster would not show that votes are missing, because its nodes know what was decided.
 */
record AcceptorFixture(String kind, String address) implements Fixture {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final Incarnation STORE = new Incarnation(4711);
  private static final Ballot FIRST = new Ballot(3, N1, 0);
  private static final Ballot SECOND = new Ballot(1001, N2, 1);

  static List<AcceptorFixture> all() {
    return List.of(
        new AcceptorFixture("directory", "disk:///acceptor"),
        new AcceptorFixture("disk-server", "disk://127.0.0.1:7379/acceptor"),
        new AcceptorFixture("leased", "leased:///acceptor?write=100ms&lease=500ms"),
        new AcceptorFixture("jdbc", "jdbc:h2:/acceptor"),
        new AcceptorFixture("s3", "s3://bucket/a/name"),
        new AcceptorFixture("etcd", "etcd://a/name"),
        new AcceptorFixture("kubernetes", "kubernetes://namespace/name"));
  }

  @Override
  public String name() {
    return "acceptor-" + kind;
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    Configuration members = new Configuration(List.of(
        Member.initial("n1", Site.address("n1")), Member.initial("n2", Site.address("n2")),
        new Member(NodeId.of("a"), STORE, URI.create(address), Role.PASSIVE)), "majority");
    Era era = new Era(1);
    InstanceId third = InstanceId.of(3);
    try (Services services = new Services(directory)) {
      step(services, N1, STORE, FIRST, new DurableRecord.Promised(FIRST),
          new DurableRecord.StoredPhase1c(
              new Phase1c(FIRST, Era.ZERO, members, InstanceId.FIRST, List.of(value(1)))),
          new DurableRecord.Voted(FIRST, InstanceId.of(2), List.of(value(2), value(3), value(4))),
          new DurableRecord.DecidedUpTo(InstanceId.FIRST));
      step(services, N2, STORE, SECOND, new DurableRecord.Promised(SECOND),
          new DurableRecord.StoredPhase1c(
              new Phase1c(SECOND, era, members, third, List.of(Value.SKIP))),
          new DurableRecord.Activated(era, members));
    }
    return Fields.of(new MergedBlocks(SECOND, era, era, InstanceId.of(2), third,
        Map.of(Era.ZERO, members, era, members), List.of(
            new Vote(InstanceId.of(2), FIRST, value(2)), new Vote(third, SECOND, Value.SKIP),
            new Vote(InstanceId.of(4), FIRST, value(4)))));
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    Incarnation ifEmpty = new Incarnation(1);
    Ballot later = new Ballot(2000, N1, 0);
    try (Services services = new Services(directory)) {
      Fields.check("the acceptor", step(services, N1, ifEmpty, Ballot.BOTTOM), expected);
      step(services, N1, ifEmpty, later, new DurableRecord.Promised(later));
      Fields.check("the acceptor after a new promise", step(services, N2, ifEmpty, Ballot.BOTTOM),
          expected.<ObjectNode>deepCopy().set("promised", Fields.of(later)));
    }
  }

  private static Value value(int number) {
    return Batch.encode(number, List.of(LogEntry.command(7, number, 0, new byte[] {1, 2, 3})));
  }

  /** A process opens the acceptor and writes; returns what it finds, its own records included. */
  private MergedBlocks step(Services services, NodeId process, Incarnation ifEmpty, Ballot ballot,
      DurableRecord... records) throws Exception {
    Optional<InstanceId> all = Optional.of(InstanceId.of(2));
    try (PassiveAcceptorStore store = services.open(URI.create(address),
        new Plugins.PassiveClient("cluster", process, NodeId.of("a"), ifEmpty))) {
      assertThat(store.incarnation()).as("the incarnation of the store").isEqualTo(STORE);
      ProcessBlock own = new ProcessBlock();
      store.own().forEach(own::apply);
      return store.writeThenRead(new BlockUpdate(ballot, List.of(records), all)).and(own.view(all));
    }
  }
}
