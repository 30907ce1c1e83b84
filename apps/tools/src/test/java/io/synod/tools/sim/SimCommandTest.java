package io.synod.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.server.Main;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.trace.TraceEvent;
import io.synod.testkit.trace.TraceReader;
import io.synod.tools.mix.Feature;
import io.synod.tools.mix.Mixture;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("simulation")
class SimCommandTest {
  private static final String SMALL = "sim --sim-seconds 0.5 --nodes 3 ";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir
  private Path directory;

  private int run(String words) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    return Main.commandLineFor("sim")
        .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
        .execute(words.split(" "));
  }

  private JsonNode lastLine() throws IOException {
    String[] lines = out.toString().strip().split("\n");
    return new ObjectMapper().readTree(lines[lines.length - 1]);
  }

  @Test
  void theSameSeedsGiveTheSameHashAndCounts() throws IOException {
    assertThat(run(SMALL + "--seeds 1-6 --json")).isZero();
    JsonNode first = lastLine();
    assertThat(run(SMALL + "--seeds 1-6 --json")).isZero();
    for (String field : new String[] {"traceHash", "seeds", "events", "commands", "elections"}) {
      assertThat(lastLine().get(field)).as(field).isEqualTo(first.get(field));
    }
    assertThat(first.get("seeds").asInt()).isEqualTo(6);
    assertThat(first.get("violations").asInt()).isZero();
    assertThat(first.get("eventsPerSecond").asLong()).isPositive();
    assertThat(first.get("seedsPerMinute").asLong()).isPositive();
    assertThat(first.get("realTimeRatio").asLong()).isPositive();
  }

  @Test
  void safetyProgressAndCostAreReportedApart() throws IOException {
    String quiet = " --shrink-runs 0 --diagram " + directory.resolve("run.html");
    String late = "sim --sabotage time-stands-still --seeds 1-4" + quiet;
    assertThat(run(late)).isOne();
    assertThat(out.toString()).contains("this concerns cost", "--check safety,progress")
        .containsPattern("violations of safety +0").containsPattern("violations of cost +1");
    assertThat(run(late + " --check safety,progress")).isZero();
    assertThat(out.toString()).containsPattern("violations of cost +not checked");
    assertThat(run("sim --sabotage votes-forgotten --seed 2 --sim-seconds 6 --json"
        + " --check safety,progress" + quiet)).isOne();
    assertThat(lastLine().get("violationsOf"))
        .hasToString("{\"safety\":1,\"progress\":0,\"cost\":null}");
    assertThat(lastLine().get("replay").asText()).contains("--check safety,progress");
    assertThat(run("sim --check cost")).isEqualTo(2);
  }

  @Test
  void aCampaignCountsTheFaultsThatHappenedAndListsAllExemptions() throws IOException {
    String campaign = "sim --sim-seconds 1 --nodes 1 --seeds 1-6 --faults slow-loop,wiped-disk";
    assertThat(run(campaign)).isZero();
    assertThat(out.toString()).containsPattern("not fully checked +0").contains("slow-loop")
        .doesNotContainPattern("wiped-disk +\\d")
        .contains(Stream.of(Exemption.values()).map(Exemption::label).toList());
    assertThat(run(campaign + " --json")).isZero();
    assertThat(lastLine().at("/faults/slow-loop/percentOfRuns").asInt()).isEqualTo(100);
    assertThat(err.toString()).contains("wiped-disk cannot apply");
  }

  @ParameterizedTest
  @CsvSource({"--hosts 3, passive-away, no passive acceptors", "--nodes 1, partition, no link",
      "--nodes 3, passive-torn, no passive acceptors", "--variant diskless, torn-writes, on disk",
      "--variant abd, wiped-disk, must not return", "--nodes 2, stays-down, do not survive"})
  void aFaultThatCannotApplyIsNoSuccess(String subject, String kind, String why)
      throws IOException {
    assertThat(run("sim --json --sim-seconds 0.1 " + subject + " --faults " + kind)).isEqualTo(2);
    assertThat(err.toString()).contains(kind + " cannot apply", why);
    assertThat(lastLine().get("impossibleFaults").findValue(kind).asText()).contains(why);
  }

  @Test
  void aFaultThatWasNeverInjectedIsNoSuccess() {
    assertThat(run("sim --sim-seconds 0.001 --faults lease-cut")).isEqualTo(2);
    assertThat(err.toString()).contains("lease-cut was never injected");
  }

  @Test
  void aHostNoticesItsHangingDisk() {
    assertThat(run("sim --hosts 3 --groups 1 --sim-seconds 9 --faults hanging-disk --log"))
        .isZero();
    assertThat(out.toString()).contains("so the host takes no part", "the disk answers again");
  }

  @Test
  void anOptionWithoutAnEffectIsNamed() {
    assertThat(run(SMALL + "--variant abd --state-on-disk --only-faults crash.99")).isZero();
    assertThat(err.toString())
        .contains("--state-on-disk has no effect", "crash.99 was never injected");
  }

  @Test
  void aFailingRunOfHostsIsShrunkDrawnAndRepeated() throws IOException {
    Path page = directory.resolve("hosts.html");
    assertThat(run("sim --hosts 4 --groups 2 --faults loss --sabotage retired-at-once --json"
        + " --shrink-runs 6 --diagram " + page)).isEqualTo(1);
    JsonNode first = lastLine();
    assertThat(page).content().contains("in the group", first.get("property").asText());
    assertThat(first.get("shrunkReplay").asText()).contains("--faults none");
    for (String replay : List.of("replay", "shrunkReplay")) {
      run(first.get(replay).asText().replace("synod ", "") + " --json --shrink-runs 0");
      assertThat(lastLine().get("failing")).isEqualTo(first.get("failing"));
    }
  }

  @Test
  void mixturesThatFailAreGroupedShrunkAndRepeated() throws IOException {
    assertThat(run("sim --mix --seeds 1-24 --faults none --sabotage time-cached --keep-going"
        + " --shrink-runs 3 --json")).isEqualTo(1);
    JsonNode first = lastLine();
    assertThat(first.at("/causes/0/property").asText()).isEqualTo("NoStaleCachedRead");
    assertThat(first.at("/causes/0/runs").asInt()).isGreaterThan(1);
    assertThat(first.at("/mix/met/typed+caches").asInt()).isPositive();
    assertThat(first.at("/mix/impossible/abd+hosts").asText()).contains("no log");
    assertThat(Path.of(first.get("diagram").asText())).content().contains("NoStaleCachedRead");
    for (String replay : List.of("replay", "shrunkReplay")) {
      run(first.get(replay).asText().replace("synod ", "") + " --json --shrink-runs 0");
      assertThat(lastLine().at("/failing/0")).isEqualTo(first.at("/failing/0"));
    }
  }

  @Test
  void aMixtureTracesTheChosenGroupIfItHasHosts() throws IOException {
    Map<Boolean, List<Long>> seeds = LongStream.rangeClosed(1, 50).boxed()
        .collect(Collectors.partitioningBy(seed -> new Mixture(seed).has(Feature.HOSTS)));
    Path trace = directory.resolve("trace.jsonl");
    String mix = "sim --mix --faults none --sim-seconds 1 --trace " + trace + " --seed ";

    assertThat(run(mix + seeds.get(true).get(0) + " --group g1")).isZero();
    String first = Files.readString(trace);
    assertThat(run(mix + seeds.get(true).get(0) + " --group g2")).isZero();
    assertThat(Files.readString(trace)).isNotEmpty().isNotEqualTo(first);

    assertThat(run(mix + seeds.get(false).get(0) + " --group g1")).isEqualTo(2);
    assertThat(err.toString()).contains("draws nodes");
  }

  @Test
  void restingGroupsAddNothingToTheHeartbeatsOfHosts() throws IOException {
    assertThat(run("sim --hosts 3 --growth --json")).isZero();
    assertThat(lastLine().at("/growth/0/groups").asInt()).isEqualTo(6);
    assertThat(lastLine().at("/growth/0/idleHeartbeatsPerSecond").asInt()).isEqualTo(3 * 2 * 5);
    assertThat(lastLine().at("/growth/0/idleOthersPerSecond").asInt()).isZero();
    assertThat(lastLine().at("/growth/0/failureOthersPerSecond").asInt()).isPositive();
  }

  @Test
  void optionsThatDoNotFitHostsAreRefused() {
    for (String wrong : List.of("--hosts 2", "--groups 3", "--hosts 3 --nodes 3",
        "--hosts 3 --variant diskless", "--hosts 3 --log --seeds 1-2", "--hosts 3 --mix",
        "--hosts 3 --group g1", "--mix --variant paxos")) {
      assertThat(run("sim " + wrong)).as(wrong).isEqualTo(2);
    }
  }

  @Test
  void severalVariantsHaveAColumnEach() throws IOException {
    assertThat(run(SMALL + "--seeds 1-2 --variant all")).isZero();
    assertThat(out.toString().lines().findFirst().orElseThrow())
        .matches("what +multi-paxos +paxos +crash-stop +diskless +cheap-paxos"
            + " +unstable-processes +disk-paxos +sql +shared-storage +vertical-paxos"
            + " +witness +abd +all");
    assertThat(run(SMALL + "--seeds 1-2 --variant fall,classic --json")).isZero();
    assertThat(lastLine().get("seeds").asInt()).isEqualTo(4);
    assertThat(lastLine().get("variants").get("paxos").get("seeds").asInt()).isEqualTo(2);
  }

  @Test
  void aConfigurationFileIsSimulatedWithItsMembersAndKeys() throws IOException {
    Path file = Files.writeString(directory.resolve("a.properties"), """
        synod.node = a
        synod.members = a@host1:1,b@host2:1,c@host3:1,d@host4:1
        synod.data = /data
        synod.keys = /not/here
        synod.variant = paxos
        synod.quorum = grid
        synod.quorum.rows = 2
        """);
    String small = "sim --sim-seconds 0.5 --faults none --config " + file;
    Path diagram = directory.resolve("run.html");
    assertThat(run(small + " --json --diagram " + diagram)).as(err.toString()).isZero();
    assertThat(lastLine().get("variants").has("paxos")).isTrue();
    assertThat(Files.readString(diagram)).contains("\"n4\"").contains("grid:rows=2");
    assertThat(run(small + " -D synod.quorum.rows=5")).isEqualTo(2);
    assertThat(err.toString()).contains("synod.quorum.rows = 5, but there are only 4 acceptors");
  }

  @Test
  void twoMachinesAndAWitnessCanBeSimulated() throws IOException {
    Path file = Files.writeString(directory.resolve("witness.properties"), """
        synod.node = a
        synod.data = data
        synod.variant = cheap-paxos
        synod.members = a@host1:7371,b@host2:7371,witness@s3://bucket/orders=auxiliary
        """);
    assertThat(run("sim --sim-seconds 1 --config " + file)).as(err.toString()).isZero();
    assertThat(run(SMALL + "--variant witness --json -D synod.broadcast.window=2"))
        .as(err.toString()).isZero();
    assertThat(lastLine().get("variants").has("witness")).isTrue();
  }

  @Test
  void theKeysOfAVariantCanBeChanged() throws IOException {
    assertThat(run(SMALL + "--seeds 1-2 --variant paxos,cheap-paxos,disk-paxos --json"
        + " -D synod.election=quorum-connected")).as(err.toString()).isZero();
    assertThat(lastLine().get("seeds").asInt()).isEqualTo(6);
  }

  @Test
  void theKeyOfTheVariantNamesTheRun() throws IOException {
    assertThat(run(SMALL + "--json -D synod.variant=classic")).as(err.toString()).isZero();
    JsonNode first = lastLine();
    assertThat(first.get("variants").fieldNames()).toIterable().containsExactly("paxos");
    assertThat(run(SMALL + "--json --variant paxos -D synod.variant=classic")).isZero();
    assertThat(lastLine().get("traceHash")).isEqualTo(first.get("traceHash"));
  }

  @Test
  void aReplayHasNoNumberOfNodesIfTheSeedChoosesIt() throws IOException {
    assertThat(run("sim --sabotage deliver-twice --seeds 1-9 --shrink-runs 0 --json --diagram "
        + directory.resolve("run.svg"))).isOne();
    assertThat(lastLine().get("replay").asText()).contains("deliver-twice --sim-seconds 10");
  }

  @Test
  void oneNodeIsNotCalledNodes() {
    assertThat(SimCommand.runOf(List.of("--nodes=1", "--sim-seconds=0.1")).run().toString())
        .contains(", 1 node, ");
  }

  @Test
  void theOptionsOfAReplayAreAccepted() {
    assertThat(run("sim --variant fall --seed 3 --nodes 3 --sim-seconds 0.125 --faults crash,loss"
        + " --only-faults crash.1,partition.2 --clients 0 --think-millis 40")).isZero();
    assertThat(run("sim --seed 3 --nodes 3 --sim-seconds 1 --faults none --only-faults none"
        + " --clients 1 --think-millis 12.5")).isZero();
    assertThat(run("sim --variant summer --seed 3 --nodes 3 --sim-seconds 1 --faults"
        + " passive-failing,passive-torn,passive-slow,passive-hanging,passive-away,passive-cut-off"
        + " --only-faults passive-away.1,passive-cut-off.2")).isZero();
  }

  @Test
  void aTraceCanBeReadBack() throws IOException {
    Path file = directory.resolve("run.jsonl");
    assertThat(run(SMALL + "--seed 4 --json --trace " + file)).isZero();
    JsonNode traced = lastLine();
    assertThat(TraceReader.read(file)).first()
        .isInstanceOfSatisfying(TraceEvent.Run.class, first -> {
          assertThat(first.seed()).isEqualTo(4);
          assertThat(first.nodes()).containsExactly("n1", "n2", "n3");
        });
    assertThat(run(SMALL + "--seed 4 --json")).isZero();
    assertThat(lastLine().get("traceHash")).isEqualTo(traced.get("traceHash"));
  }

  @Test
  void helpNamesEveryKindOfFault() {
    assertThat(run("sim --help")).isZero();
    String words = out.toString().replaceAll("\\s+", " ");
    assertThat(words).contains(Stream.of(FaultKind.values()).map(FaultKind::label).toList());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "--seeds 1-2 --trace FILE | --trace writes one run",
      "--variant all --trace FILE | --trace writes one run",
      "--only-faults crash | crash.3",
      "--only-faults flood.1 | no fault is named 'flood'",
      "--variant fall,odd | --variant: no variant is named 'odd'",
      "--clients -1 | 0 to 1000 clients",
      "--nodes 10 | 1 to 9 nodes",
      "--seed 1 --seeds 1-2 | not both",
      "-D synod.quorum=majorty | majority",
      "--config none.properties | does not exist",
      "--sim-seconds 0 | --sim-seconds: expected more than 0",
      "--faults flood | --faults: no fault is named 'flood'",
      "--from 5 | add --diagram",
      "--diagram run.svg --from 500 --to 100 | --to must be greater than --from",
      "--variant paxos -D synod.variant=cheap | contradict each other",
      "--variant odd -D synod.quorum=all | --variant: no variant",
      "--seeds 2-1 | contains no seed"})
  void wrongUsageReturnsTwoAndOneSentence(String words, String sentence) {
    assertThat(run("sim " + words)).isEqualTo(2);
    assertThat(err.toString()).startsWith("synod: ").contains(sentence)
        .doesNotContain("Exception");
  }
}
