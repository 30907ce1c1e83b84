package io.synod.replication.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.OpenWork;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenWorkQueryTest {
  private final LayerHarness harness = new LayerHarness();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final SteppedRunner runner = new SteppedRunner(harness::nanos);
  private final MachineCalls calls = new MachineCalls(context, runner);
  private final OpenWorkQuery query = new OpenWorkQuery(context.timers(), calls);
  private final List<Object> answers = new ArrayList<>();
  private long leases;

  private void ask() {
    query.ask(() -> new OpenWork(0, 0, ++leases, 0, 0), work -> answers.add(work.leases()),
        thrown -> answers.add(thrown.getClass()));
  }

  @Test
  void aBusyMachineIsAskedOnceAndItsCallersGetItsLastAnswer() {
    ask();
    runner.await();
    for (int scrape = 0; scrape < 2; scrape++) {
      ask();
      harness.advance(500);
    }
    runner.await();

    assertThat(answers).containsExactly(1L, 1L, 1L);
    assertThat(calls.isIdle()).isTrue();
  }

  @Test
  void anAnswerThatComesTooLateServesTheNextCaller() {
    for (int scrape = 0; scrape < 2; scrape++) {
      ask();
      harness.advance(500);
      runner.await();
    }

    assertThat(answers).containsExactly(MachineBusyException.class, 1L);
  }
}
