package io.synod.integration.upgrade;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.client.SynodClient;
import io.synod.integration.harness.Cluster;
import io.synod.typed.TypedClient;
import io.synod.typed.commit.TransactionClient;
import io.synod.typed.commit.TransactionResult;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Three {@link TypedNode}s, with a client of this release that also runs transactions. */
final class TypedUpgrade extends ThereAndBack {
  private static final int RESTORED = Cluster.SIZE;

  private final Path backup;
  private final String oldApplication;
  private final SynodClient client;
  private final TypedClient<TypedNode.Numbers> numbers;

  TypedUpgrade(Path directory, String commit, int level) throws URISyntaxException {
    super(directory, commit, level);
    backup = directory.resolve("backup");
    oldApplication = earlier + File.pathSeparator
        + Path.of(TypedNode.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    client = SynodClient.builder(TypedNode.CLUSTER).nodes(
        cluster.members().stream().map(node -> cluster.addresses(node).listen()).toList()).build();
    numbers = new TypedClient<>(TypedNode.TYPES, client::submit, client::read);
  }

  private void start(int node, String classPath, Map<String, String> keys) {
    List<String> arguments = new ArrayList<>(List.of(Integer.toString(cluster.adminPort(node)),
        backup.toString(), Boolean.toString(node == RESTORED), "synod.node=" + Cluster.id(node),
        "synod.data=" + cluster.data(node), "synod.storage.file.segment=256K",
        "synod.members=" + (node == RESTORED ? cluster.seats(node) : cluster.seats(0, 1, 2))));
    keys.forEach((key, value) -> arguments.add(key + "=" + value));
    cluster.launchProgram(node, classPath, TypedNode.class, arguments.toArray(String[]::new));
  }

  @Override
  void startOld(int node) {
    start(node, oldApplication, Map.of());
  }

  @Override
  void startNew(int node) {
    start(node, System.getProperty("java.class.path"), holding);
  }

  @Override
  void awaitHealth() {
    cluster.members().forEach(
        node -> eventually(() -> assertThat(post(node, "/problem")).isEmpty()));
  }

  /** Each new client of transactions first asks the group about itself. */
  @Override
  void write(int number) {
    TypedNode.Add add = new TypedNode.Add(number);
    if (number % 2 == 0) {
      numbers.submit(add);
      return;
    }
    TransactionResult result =
        new TransactionClient(name -> numbers).begin(Map.of(TypedNode.CLUSTER, add)).commit();
    if (result.status() != TransactionResult.Status.COMMITTED) {
      throw new IllegalStateException(result.toString());
    }
    result.finished().toCompletableFuture().join();
  }

  @Override
  List<Integer> levels() {
    return cluster.members().stream().map(node -> Integer.valueOf(post(node, "/level"))).toList();
  }

  @Override
  void takeSnapshotsAndBackup() {
    cluster.members().forEach(node -> post(node, "/snapshot"));
    post(0, "/backup");
  }

  @Override
  void checkBackup(int writes) {
    start(RESTORED, oldApplication, Map.of("synod.cluster", "restored"));
    assertHas(RESTORED, writes);
    cluster.kill(RESTORED);
  }

  @Override
  Optional<String> finalizeUpgrade() throws IOException {
    return Optional.of(cluster.post(0, "/finalize")).filter(answer -> answer.statusCode() != 200)
        .map(HttpResponse::body);
  }

  @Override
  void checkData(int writes) {
    assertHas(0, writes);
    eventually(() -> assertThat(post(0, "/verify")).isEqualTo("EQUAL"));
  }

  private void assertHas(int node, int writes) {
    assertThat(Integer.parseInt(post(node, "/first-missing"))).isGreaterThanOrEqualTo(writes);
  }

  @Override
  public void close() {
    try (client) {
      super.close();
    }
  }
}
