package io.synod.integration.harness;

import static io.synod.integration.harness.Waiting.eventuallyInParallel;
import static io.synod.testkit.cluster.RealCluster.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.integration.harness.ServersInProcess.Result;
import io.synod.testkit.cluster.FreePorts;
import io.synod.tools.cluster.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The procedures of docs/operations.md and docs/repair.md, in an order in which one cluster can
 * pass through all. Each returns the message of its refusal, after it has checked that nothing has
 * changed. If it is not refused, it checks the result.
 */
public final class Procedures {
  private static final Pattern KEY = Pattern.compile("(?m)^  (synod\\.\\S+) = ?(.*)$");

  private final OperatedCluster cluster;
  private final ServersInProcess servers;
  private final List<Seat> members;
  /** The cluster at the time of the backup, and at its end. */
  private List<Seat> lastMembers;
  private Map<String, String> saved;
  private Map<String, String> lastWritten;

  /** The columns of the matrix. */
  public enum Procedure {
    ROLLING_RESTART, TRANSFER_LEADER, LIMITS, ADD, REMOVE, REPLACE, CHANGE_ADDRESS, LOST_DISK,
    CHANGE_MODE, MOVE, CHANGE_QUORUMS, SKIP, BACKUP, RESTORE, FORCE, TLS
  }

  public Procedures(OperatedCluster cluster) {
    this.cluster = cluster;
    this.servers = cluster.servers;
    this.members = cluster.members;
  }

  public Optional<String> run(Procedure procedure) throws Exception {
    return switch (procedure) {
      case TLS -> tls();
      case ROLLING_RESTART -> rollingRestart();
      case TRANSFER_LEADER -> transferLeader();
      case LIMITS -> limits();
      case ADD -> add();
      case REMOVE -> remove();
      case REPLACE -> replace();
      case CHANGE_ADDRESS -> changeAddress();
      case LOST_DISK -> lostDisk();
      case CHANGE_MODE -> changeMode();
      case MOVE -> move();
      case CHANGE_QUORUMS -> changeQuorums();
      case SKIP -> skip();
      case BACKUP -> backup();
      case RESTORE -> restore();
      case FORCE -> force();
    };
  }

  /**
   * A cluster of its own, because handshakes would take most of the time of all procedures. A node
   * restarts with a renewed certificate, and a new one joins.
   */
  private Optional<String> tls() throws Exception {
    try (OperatedCluster secure = new OperatedCluster(
        servers.program, cluster.shape, cluster.directory.resolve("tls"), true)) {
      secure.start();
      secure.servers.run(List.of("status", "--server", secure.servers.admin(secure.first())))
          .refused();
      Procedures procedures = new Procedures(secure);
      Seat renewed = secure.replicas().get(1);
      secure.servers.keys("node", renewed.id().name());
      procedures.restart(renewed);
      List<Seat> after = procedures.with(renewed, secure.newNode(renewed.role()));
      return procedures.set(after);
    }
  }

  private Optional<String> rollingRestart() throws Exception {
    for (Seat seat : cluster.processes()) {
      restart(seat);
    }
    cluster.assertServes();
    return Optional.empty();
  }

  /** Returns as soon as the node calls itself ready. */
  private void restart(Seat seat) throws Exception {
    servers.stop(seat.id());
    cluster.write(other(seat));
    cluster.awaitSuspension(seat, other(seat));
    servers.start(seat.id(), Map.of());
    if (cluster.shape.name().equals("crash-stop")) {
      giveVote(seat);
    }
    eventuallyInParallel(() -> servers.get(seat.id(), "/ready"));
  }

  private NodeId other(Seat seat) {
    return cluster.replicas().stream().filter(each -> !each.id().equals(seat.id())).findFirst()
        .orElseThrow().id();
  }

  /** The node itself must name the command, and the plan must not refuse it. */
  private void giveVote(Seat seat) {
    String id = seat.id().name();
    // An auxiliary gets no messages, so with an empty store it may not know that it is a member.
    String advice =
        seat.role() == Role.AUXILIARY ? "replace" : "synod members replace " + id + " " + seat;
    eventuallyInParallel(() ->
        assertThat(servers.get(seat.id(), "/status").toString()).contains(advice));
    eventuallyInParallel(() ->
        servers.at(other(seat), "members", "plan", "replace", id, seat.toString()).succeeded());
    servers.at(other(seat), "members", "replace", id, seat.toString()).succeeded();
  }

  private Optional<String> transferLeader() {
    String leader = servers.get(cluster.first(), "/leader").path("leader").asText();
    NodeId next = other(members.stream().filter(seat -> seat.id().name().equals(leader))
        .findFirst().orElseThrow());
    servers.at(cluster.first(), "leader", "transfer", next.name()).succeeded();
    eventuallyInParallel(() ->
        assertThat(servers.get(next, "/status").path("leading").asBoolean()).isTrue());
    cluster.assertServes();
    return Optional.empty();
  }

  private Optional<String> limits() {
    servers.at(cluster.first(), "limits", "set", "--max-data", "100M").succeeded();
    assertThat(servers.get(cluster.first(), "/limits").path("maxData").asLong())
        .isEqualTo(100L << 20);
    return Optional.empty();
  }

  /** Runs a change that should lead to these members. */
  private Optional<String> change(List<Seat> after, String... arguments) {
    long era = servers.get(cluster.first(), "/members").path("made").asLong();
    Result result = servers.at(cluster.first(), "members", arguments);
    if (result.exit() == 0) {
      List<Seat> leaving = cluster.processes().stream()
          .filter(old -> after.stream().noneMatch(seat -> seat.id().equals(old.id()))).toList();
      leaving.forEach(seat -> servers.stop(seat.id()));
      List<Seat> now = List.copyOf(after);
      members.clear();
      members.addAll(now);
    } else {
      assertThat(servers.get(cluster.first(), "/members").path("made").asLong()).as(result.text())
          .isEqualTo(era);
    }
    cluster.assertServes();
    return result.exit() == 0 ? Optional.empty() : Optional.of(result.text());
  }

  /** After a refusal, follows its advice, so that the later procedures find the same cluster. */
  private Optional<String> changeMembers(List<Seat> after, String... arguments) {
    Optional<String> refusal = change(after, arguments);
    if (refusal.isPresent()) {
      assertThat(set(after)).isEmpty();
    }
    return refusal;
  }

  private Optional<String> set(List<Seat> after) {
    return change(after, "set", text(after), "--quorum", cluster.shape.quorumOf(after));
  }

  private List<Seat> with(Seat old, Seat seat) {
    return members.stream().map(each -> each.equals(old) ? seat : each).toList();
  }

  private Optional<String> add() throws Exception {
    List<Seat> after = new ArrayList<>(members);
    Seat seat = cluster.newNode(members.get(0).role());
    after.add(seat);
    return changeMembers(after, "add", seat.toString());
  }

  private Optional<String> remove() {
    List<Seat> after = new ArrayList<>(members);
    return changeMembers(after, "remove", after.remove(0).id().name());
  }

  /** One member of each role. */
  private List<Seat> eachRole(List<Seat> seats) {
    Map<Role, Seat> last = new TreeMap<>();
    seats.forEach(seat -> last.put(seat.role(), seat));
    return List.copyOf(last.values());
  }

  private Optional<String> replace() throws Exception {
    Optional<String> refusal = Optional.empty();
    for (Seat old : eachRole(members)) {
      Seat seat = old.isProcess() ? cluster.newNode(old.role()) : cluster.newPassives().stream()
          .filter(place -> place.id().equals(old.id())).findFirst().orElseThrow();
      Optional<String> own =
          changeMembers(with(old, seat), "replace", old.id().name(), seat.toString());
      refusal = refusal.or(() -> own);
    }
    return refusal;
  }

  private Optional<String> changeAddress() throws Exception {
    for (Seat old : eachRole(cluster.processes())) {
      Seat seat =
          Seat.parse(old.id() + "@127.0.0.1:" + FreePorts.one()).as(old.role());
      servers.stop(old.id());
      cluster.write(other(old));
      cluster.configure(seat);
      servers.start(seat.id(), Map.of());
      if (old.role() == Role.PROPOSER) { // it hears nobody, and needs only the disks to lead
        eventuallyInParallel(() -> {
          cluster.write(old.id()); // while idle, it would not notice that another node took over
          assertThat(servers.get(other(old), "/leader").path("leader").asText())
              .isEqualTo(old.id().name());
        });
      }
      requestAddress(seat);
      members.set(members.indexOf(old), seat);
      cluster.assertServes();
    }
    return Optional.empty();
  }

  /** The moved node may take the lead meanwhile, which leaves the outcome unknown. */
  private void requestAddress(Seat seat) {
    NodeId at = other(seat);
    Result first = servers.at(at, "members", "replace", seat.id().name(), seat.toString());
    if (!first.text().contains("it is not known whether")) {
      first.succeeded();
      return;
    }
    await().atMost(ChildProcess.TIMEOUT).pollInSameThread().until(
        () -> servers.at(at, "members", "replace", seat.id().name(), seat.toString()),
        again -> again.exit() == 0 || again.text().contains("this would change nothing"));
  }

  /** Initial members and members that were added later get their votes in different ways. */
  private Optional<String> lostDisk() throws Exception {
    List<Seat> seats = new ArrayList<>(eachRole(cluster.processes()));
    if (!seats.contains(cluster.processes().get(0))) {
      seats.add(cluster.processes().get(0));
    }
    for (Seat seat : seats) {
      servers.stop(seat.id());
      cluster.write(other(seat));
      if (cluster.shape.hasDisks()) {
        Directories.delete(servers.data(seat.id()));
      }
      servers.start(seat.id(), Map.of("synod.storage.new-incarnation", "true"));
      if (!cluster.shape.suspends(seat) && !cluster.shape.name().equals("diskless")) {
        giveVote(seat); // in the other cases the leader does it
      }
      cluster.assertServes();
    }
    return Optional.empty();
  }

  private Optional<String> changeMode() {
    String before = servers.get(cluster.first(), "/members").path("mode").asText();
    String other = before.equals("fast") ? "classic" : "fast";
    Optional<String> refusal = change(members, "mode", other);
    if (refusal.isEmpty()) {
      assertThat(servers.get(cluster.first(), "/members").path("mode").asText()).isEqualTo(other);
      assertThat(change(members, "mode", before)).isEmpty();
    }
    return refusal;
  }

  private Optional<String> move() throws Exception {
    List<Seat> after = new ArrayList<>();
    for (Role role : cluster.shape.roles()) {
      after.add(cluster.newNode(role));
    }
    after.addAll(members.stream().filter(seat -> !seat.isProcess()).toList());
    return changeMembers(after, "set", text(after));
  }

  private Optional<String> changeQuorums() {
    String own = cluster.shape.quorumOf(members);
    String other = own.equals("majority") ? "flexible:write=2" : "majority";
    Optional<String> refusal = change(members, "quorum", other);
    if (refusal.isEmpty()) {
      assertThat(quorum()).isEqualTo(other);
      assertThat(change(members, "quorum", own)).isEmpty();
    }
    return refusal;
  }

  private String quorum() {
    return servers.get(cluster.first(), "/members").path("quorum").asText();
  }

  /** The failure of a node names the setting. */
  private Optional<String> skip() throws Exception {
    servers.notes(cluster.first()).submitAsync(new Notes.Bug());
    Map<String, String> advice = Notes.Bug.awaitAdvice(() -> cluster.processes().stream()
        .map(seat -> servers.at(seat.id(), "status").text()).toList().toString());
    servers.close();
    for (Seat seat : cluster.processes()) {
      servers.start(seat.id(), advice);
    }
    cluster.assertServes();
    return Optional.empty();
  }

  private String backupFile() {
    return cluster.directory.resolve("monday.gz").toString();
  }

  /** Also ends the cluster named "old". */
  private Optional<String> backup() {
    saved = new LinkedHashMap<>(cluster.written);
    servers.at(cluster.first(), "backup", backupFile()).succeeded();
    cluster.assertServes();
    lastMembers = List.copyOf(members);
    lastWritten = new LinkedHashMap<>(cluster.written);
    servers.close();
    return Optional.empty();
  }

  private Path newData(String name, Seat seat) {
    return cluster.directory.resolve(name).resolve(seat.id().name());
  }

  private Result restore(Seat seat, Map<String, String> keys) {
    List<String> arguments =
        new ArrayList<>(List.of("restore", "--config", servers.file(seat.id()).toString()));
    keys.forEach((key, value) -> arguments.addAll(List.of("-D", key + "=" + value)));
    arguments.addAll(servers.program.machineOption());
    arguments.add(backupFile());
    return servers.run(arguments);
  }

  private Optional<String> restore() throws Exception {
    Seat seat = lastMembers.get(0).as(Role.ACCEPTOR);
    Map<String, String> keys = new LinkedHashMap<>(Map.of("synod.cluster", "restored",
        "synod.members", seat.toString(), "synod.data", newData("restored", seat).toString()));
    Map<String, byte[]> outside = cluster.outside();
    if (cluster.shape.hasMaster()) {
      Map<String, String> oldKey = new LinkedHashMap<>(keys);
      oldKey.put("synod.master.key", "synod.master.old");
      assertThat(restore(seat, oldKey).refused()).contains("for another cluster");
    }
    Result result = restore(seat, keys);
    if (result.exit() == 0) {
      startAlone(seat, keys, saved);
      growBack(seat, keys);
    } else {
      assertThat(newData("restored", seat).getParent()).doesNotExist();
      keys.put("synod.variant", "multi-paxos"); // as the refusal says
      restore(seat, keys).succeeded();
      startAlone(seat, keys, saved);
    }
    servers.close();
    assertThat(cluster.outside()).containsAllEntriesOf(outside);
    return result.exit() == 0 ? Optional.empty() : Optional.of(result.text());
  }

  private Result force(Seat survivor, String... options) {
    List<String> arguments = new ArrayList<>(List.of("members", "force", "--config",
        servers.file(survivor.id()).toString(), "--cluster", "forced", "--data",
        newData("forced", survivor).toString(), "--accept-data-loss"));
    arguments.addAll(servers.program.machineOption());
    arguments.addAll(List.of(options));
    return servers.run(arguments);
  }

  private Optional<String> force() throws Exception {
    Seat seat = lastMembers.get(1).as(Role.ACCEPTOR);
    Map<String, byte[]> outside = cluster.outside();
    lastMembers.stream().filter(each -> each.isProcess() && each.role() == Role.AUXILIARY)
        .forEach(each -> assertThat(force(each).refused()).contains("is an auxiliary"));
    if (cluster.shape.name().equals("multi-paxos")) {
      assertThat(force(seat, "-D", "synod.election=fixed", "-D", "synod.election.leader=n1")
          .refused()).contains("could not start", "n1 is no member");
    }
    Result result = cluster.shape.hasMaster()
        ? force(seat, "-D", "synod.master.key=synod.master.old") : force(seat);
    if (result.exit() != 0) {
      assertThat(newData("forced", seat).getParent()).doesNotExist();
      return Optional.of(result.text());
    }
    Map<String, String> keys = new LinkedHashMap<>();
    KEY.matcher(result.text()).results().forEach(key -> keys.put(key.group(1), key.group(2)));
    assertThat(keys.containsKey("synod.master.key")).isEqualTo(cluster.shape.hasMaster());
    startAlone(seat, keys, lastWritten);
    growBack(seat, keys);
    servers.close();
    assertThat(cluster.outside()).containsAllEntriesOf(outside);
    return Optional.empty();
  }

  private void startAlone(Seat seat, Map<String, String> keys, Map<String, String> data)
      throws Exception {
    cluster.written.clear();
    cluster.written.putAll(data);
    members.clear();
    members.add(seat);
    servers.start(seat.id(), keys);
    cluster.assertServes();
  }

  /** The former members with empty stores; the cluster then survives the loss of its founder. */
  private void growBack(Seat founder, Map<String, String> keys) throws Exception {
    List<Seat> after = new ArrayList<>(lastMembers.stream().filter(Seat::isProcess).toList());
    for (Seat seat : after) {
      if (!seat.id().equals(founder.id())) {
        Map<String, String> own = new LinkedHashMap<>(keys);
        own.put("synod.data", newData(keys.get("synod.cluster"), seat).toString());
        servers.start(seat.id(), own);
      }
    }
    after.addAll(cluster.newPassives());
    assertThat(set(after)).isEmpty();
    servers.stop(founder.id());
    cluster.write(other(founder));
  }

  /** The files below a directory, if it exists. */
  static Map<String, byte[]> content(Path directory) throws IOException {
    Map<String, byte[]> content = new TreeMap<>();
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          content.put(file.toString(), Files.readAllBytes(file));
        }
      }
    }
    return content;
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
