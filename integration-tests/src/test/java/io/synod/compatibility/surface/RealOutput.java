package io.synod.compatibility.surface;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.server.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;

/**
 * What the commands and the ports answer when a script uses them. The lists of a release contain
 * the answers to these commands and requests, so only add to them.
 */
record RealOutput(Listing commands, Listing http, Listing metrics, Listing redis) {
  /** Runs a cluster with its files in this empty directory. */
  static RealOutput observe(Path directory) throws Exception {
    Script script = new Script();
    Listing http = new Listing();
    Listing metrics;
    Listing redis;
    Path backup = directory.resolve("backup");
    SampleCluster cluster = new SampleCluster(directory);
    try (cluster) {
      cluster.start();
      HttpAnswers port = new HttpAnswers(cluster.admin(), http);
      awaitLeaderThatHearsAll(port);
      redis = redisCommands(cluster.redisPort());
      metrics = Metrics.of(port.add("GET", "/metrics", ""));
      ask(port);
      administer(script, cluster.admin(), backup);
      port.add("POST", "/members", "{\"kind\":\"remove\",\"id\":\"n3\"}");
    }
    readFiles(script, cluster, directory, backup);
    return new RealOutput(script.listing, http, metrics, redis);
  }

  private static void awaitLeaderThatHearsAll(HttpAnswers port) {
    await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
      JsonNode known = JsonShape.parse(port.send("GET", "/members", "").body());
      return port.send("GET", "/ready", "").statusCode() == 200
          && port.send("POST", "/leader?to=n1", "").statusCode() == 200
          && known.findValues("heard").stream().filter(JsonNode::asBoolean).count() == 2;
    });
  }

  private static Listing redisCommands(int port) {
    Listing listing = new Listing();
    try (Connection client = new Connection(SampleCluster.HOST, port)) {
      client.setSoTimeout(60_000);
      client.sendCommand(Protocol.Command.SET, "key", "value"); // something for the snapshot
      client.getOne();
      for (Object command : (List<?>) client.executeCommand(Protocol.Command.COMMAND)) {
        listing.add(new String((byte[]) ((List<?>) command).get(0), StandardCharsets.UTF_8));
      }
    }
    return listing;
  }

  private static void ask(HttpAnswers port) throws IOException, InterruptedException {
    port.addRoutes();
    port.addEvents();
    for (String path
        : List.of("/", "/live", "/ready", "/status", "/members", "/leader", "/limits", "/none")) {
      port.add("GET", path, "");
    }
    for (String path : List.of("/snapshot", "/backup", "/leader?to=n1", "/members/cancel")) {
      port.add("POST", path, "");
    }
    port.add("POST", "/limits", "{\"sessionTimeoutMillis\":600000,\"maxResult\":65536,"
        + "\"maxKeptResults\":1048576,\"maxData\":16777216}");
    for (String change : List.of(
        "'add','seats':['%s'],'expectedEra':0", "'remove','id':'n2'",
        "'replace','id':'n2','seats':['%s']", "'set','seats':['%s'],'spec':'majority'",
        "'quorum','spec':'all'", "'mode','mode':'classic'", "'mode','mode':'fast'", "'unknown'")) {
      port.add("POST", "/members/plan",
          ("{'kind':" + change + "}").formatted(SampleCluster.NEW_MEMBER).replace('\'', '"'));
    }
  }

  private static void administer(Script script, String server, Path backup) {
    for (String command : List.of(
        "status", "members list", "members cancel", "leader show", "leader transfer n1",
        "limits show", "limits set --max-data 32M", "snapshot",
        "members plan add " + SampleCluster.NEW_MEMBER,
        "members add " + SampleCluster.NEW_MEMBER)) {
      script.run(command, "--server", server);
    }
    script.run("backup", backup, "--server", server);
  }

  private static void readFiles(Script script, SampleCluster stopped, Path directory, Path backup)
      throws IOException {
    for (String command : List.of("config", "variants", "explain --variant abd",
        "explain --variant cheap-paxos", "explain --no-such-option")) {
      script.run(command);
    }
    script.run("check-config", stopped.file(1));
    script.run("check-config -D synod.unknown=1", stopped.file(1));
    script.run("log verify", stopped.data(1));
    script.run("log dump", stopped.data(1));
    script.run("members force --cluster next --accept-data-loss",
        "--config", stopped.file(1), "--data", directory.resolve("forced"));
    script.run("restore -D synod.cluster=next", backup, "--config", stopped.file(2),
        "-D", "synod.data=" + directory.resolve("restored"),
        "-D", "synod.members=n2@" + SampleCluster.HOST + ":2");
    script.run("history check", Files.writeString(directory.resolve("wrong.jsonl"), """
        {"client":1,"key":"k","op":"set","arg":1,"invoked":1,"returned":2}
        {"client":1,"key":"k","op":"get","result":2,"invoked":3,"returned":4}
        """));
  }

  /** Runs commands with --json, and lists their exit codes and fields. */
  private static final class Script {
    private final CommandLine line = Main.commandLine();
    private final Listing listing = new Listing();

    /** The arguments that differ between runs are not part of the name. */
    void run(String command, Object... differing) {
      List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
      Stream.of(differing).map(Object::toString).forEach(arguments::add);
      arguments.add("--json");
      StringWriter out = new StringWriter();
      line.setOut(new PrintWriter(out)).setErr(new PrintWriter(new StringWriter()));
      String name = "synod " + command + " --json";
      listing.add(name, "exits with " + line.execute(arguments.toArray(String[]::new)));
      out.toString().lines().reduce((earlier, later) -> later)
          .ifPresent(last -> JsonShape.add(name + ": ", JsonShape.parse(last), listing));
    }
  }
}
