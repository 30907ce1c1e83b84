package io.synod.tools.sim;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Progress;
import io.synod.testkit.simulator.Simulation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs all seeds of some variants on all cores. Results are added in the order of variants and
 * seeds, so that the same seeds always give the same totals, also if the first failure ends the
 * campaign.
 */
final class Campaign {
  private static final long LOOK_MILLIS = 200;

  private final List<LongFunction<Simulation>> variants;
  private final SeedRange seeds;
  private final boolean keepGoing;
  private final CampaignTotals campaignTotals;
  private final Deque<Future<FinishedRun>> underWay = new ArrayDeque<>();
  private final long began = System.nanoTime();

  Campaign(List<LongFunction<Simulation>> variants, SeedRange seeds, boolean keepGoing,
      CampaignTotals campaignTotals) {
    this.campaignTotals = campaignTotals;
    this.variants = variants;
    this.seeds = seeds;
    this.keepGoing = keepGoing;
  }

  /** Runs until all seeds are done, a seed has failed, or the user interrupts. */
  CampaignTotals run(Progress progress, InterruptHandler interruptHandler)
      throws InterruptedException {
    long all = variants.size() * seeds.size();
    int workers = (int) Math.min(all, Runtime.getRuntime().availableProcessors());
    ExecutorService pool = Executors.newFixedThreadPool(workers);
    try {
      Iterator<Simulation> next = simulations().iterator();
      while (!interruptHandler.requested() && (next.hasNext() || !underWay.isEmpty())) {
        while (next.hasNext() && underWay.size() < 4 * workers) {
          Simulation one = next.next();
          underWay.add(pool.submit(() -> FinishedRun.running(one)));
        }
        take();
        progress.show(progress(all));
        if (campaignTotals.violations() > 0 && !keepGoing) {
          break;
        }
      }
      campaignTotals.took((System.nanoTime() - began) / 1e9);
      return campaignTotals;
    } finally {
      pool.shutdownNow();
    }
  }

  /** One at a time, which the iterator of a flat-mapped stream would not do. */
  private Stream<Simulation> simulations() {
    return LongStream.range(0, variants.size() * seeds.size()).mapToObj(
        i -> variants.get((int) (i / seeds.size())).apply(seeds.first() + i % seeds.size()));
  }

  /** Takes the next result in order, if it is available soon. */
  private void take() throws InterruptedException {
    try {
      campaignTotals.add(underWay.element().get(LOOK_MILLIS, TimeUnit.MILLISECONDS));
      underWay.remove();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IllegalArgumentException misfit) {
        throw CommandFailedException.usage(misfit.getMessage(), e);
      }
      throw new IllegalStateException(e.getCause().getMessage(), e.getCause().getCause());
    } catch (TimeoutException e) {
      // Not available yet: the caller checks whether it must stop.
      return;
    }
  }

  private String progress(long all) {
    double minutes = (System.nanoTime() - began) / 60e9;
    long done = campaignTotals.seeds();
    String left = done == 0 ? "" : ", about " + time(minutes * (all - done) / done)
        + " left";
    return done + " of " + all + " seeds, " + Math.round(done / minutes) + " seeds/min, "
        + campaignTotals.violations() + " violations" + left;
  }

  private static String time(double minutes) {
    long seconds = Math.round(minutes * 60);
    return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
  }
}
