package io.synod.tools.play;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminServer;
import io.synod.admin.http.AdminRequest;
import io.synod.admin.http.AdminResponse;
import io.synod.admin.http.HttpPort;
import io.synod.admin.http.HttpRoutes;
import io.synod.admin.http.JsonBody;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.VariantLookup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The page of {@code synod play}: shows a cluster, and does to it what the user wants. The cluster
 * belongs to one thread, which also looks at it several times a second.
 */
final class Playground implements AutoCloseable {
  private static final int LOOK_MILLIS = 250;

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
      task -> {
        Thread daemon = new Thread(task, "playground");
        daemon.setDaemon(true);
        return daemon;
      });
  private final int members;
  private final Path directory;
  private final Story story = new Story();
  private final HttpPort port;
  private volatile List<Variant> offered = List.of();
  private PlayCluster cluster;
  private int clusters;

  /** Does not start anything yet. */
  Playground(int members, Path directory) {
    this.members = members;
    this.directory = directory;
    HttpRoutes routes = new HttpRoutes();
    routes.files(Playground.class, "play.html", "play.css", "play.js");
    routes.files(AdminServer.class, "dashboard.css", "page.js");
    routes.get("/variants", request -> CompletableFuture.completedFuture(variants()));
    routes.postWithBody("/do", this::act);
    new StepPage(name -> offered.stream().map(Variant::name).anyMatch(name::equals)).addTo(routes);
    this.port = new HttpPort(routes, Settings.DEFAULTS);
  }

  /** The variants that have a leader and a log. The page can choose only among these. */
  private static List<Variant> supported(String first) {
    Catalog catalog = ConfigurationLoader.catalog();
    return Stream.of(catalog.variants(), VariantLookup.here(catalog).own(warning -> { }),
            List.of(OptionValues.variant(first)))
        .flatMap(List::stream).filter(variant -> !variant.keepsRegisters()).distinct().toList();
  }

  private AdminResponse variants() {
    return AdminResponse.ok(Map.of("variants", offered.stream().map(variant ->
        Map.of("name", variant.name(), "meaning", variant.meaning())).toList()));
  }

  /** Starts a cluster and the page; returns its port on the loopback interface. */
  int start(String variant, int wanted) throws IOException, InterruptedException {
    offered = supported(variant);
    try {
      thread.submit(() -> {
        open(variant);
        return null;
      }).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IllegalArgumentException wrong) {
        throw CommandFailedException.usage("--variant " + variant + ": " + wrong.getMessage(), e);
      }
      throw e.getCause() instanceof CommandFailedException failed ? failed
          : new IllegalStateException("the cluster does not start", e.getCause());
    }
    thread.scheduleWithFixedDelay(this::look, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    return port.start(new PeerAddress("127.0.0.1", wanted));
  }

  /** Replaces the cluster by a new one. */
  private void open(String name) throws InterruptedException {
    Variant variant = offered.stream().filter(each -> each.name().equals(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no variant is named " + name));
    try { // before the old cluster ends: its quorums may need another number of members
      ConfigurationLoader.ofVariant(variant, members, Optional.empty(), Map.of());
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    PlayClients.Pace pace = PlayClients.Pace.OFF;
    if (cluster != null) {
      pace = cluster.clients().pace();
      cluster.close();
    }
    clusters++;
    story.clear();
    cluster = new PlayCluster(variant, members, directory.resolve("cluster" + clusters), story);
    cluster.clients().pace(pace);
    story.add("A new cluster of the variant " + name + " has started: " + variant.meaning() + ".");
  }

  private void look() {
    try {
      Map<String, Object> view = cluster.look();
      view.put("cluster", clusters);
      view.put("steps", StepPage.address(view.get("variant").toString(), members));
      port.events().loop().execute(() -> port.events().send("state", view));
    } catch (RuntimeException e) {
      story.add("The playground cannot look at the cluster: " + e.getMessage());
    }
  }

  private CompletionStage<AdminResponse> act(AdminRequest request) {
    JsonNode wanted = JsonBody.read(request.body());
    String what = wanted.path("what").asText();
    String which = wanted.path("which").asText();
    return CompletableFuture.supplyAsync(() -> {
      act(what, which);
      return AdminResponse.ok(Map.of());
    }, thread);
  }

  private void act(String what, String which) {
    switch (what) {
      case "pace" -> cluster.clients().pace(
          PlayClients.Pace.valueOf(which.toUpperCase(Locale.ROOT)));
      case "write" -> cluster.clients().writeOne();
      case "kill" -> cluster.kill(which);
      case "start" -> cluster.start(which);
      case "cut" -> cluster.cutOff(which);
      case "isolate" -> cluster.isolate(which);
      case "connect" -> cluster.connect(which);
      case "slow" -> cluster.slowDisk(which, true);
      case "fast" -> cluster.slowDisk(which, false);
      case "replace" -> cluster.replace(which).thenAcceptAsync(Runnable::run, thread);
      case "variant" -> reopen(which);
      default -> throw new IllegalArgumentException("there is no action '" + what + "'");
    }
  }

  private void reopen(String variant) {
    try {
      open(variant);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Stops the page and the cluster; blocks until the nodes have stopped. */
  @Override
  public void close() {
    port.close();
    thread.shutdown();
    try {
      thread.awaitTermination(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (cluster != null) {
      cluster.close();
    }
  }
}
