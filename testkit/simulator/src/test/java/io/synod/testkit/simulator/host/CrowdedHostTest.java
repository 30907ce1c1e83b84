package io.synod.testkit.simulator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.Overview;
import io.synod.host.HostContext;
import io.synod.testkit.decorator.ForwardingEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What a host with many groups leaves for later, or to another thread. */
class CrowdedHostTest {
  private final List<Runnable> surveys = new ArrayList<>();
  private boolean holdsSurveys;

  private final HostAlteration slowSurveys = new HostAlteration() {
    @Override
    public HostContext.Environment environment(HostContext.Environment sound, long store) {
      return new ForwardingEnvironment(sound) {
        @Override
        public <T> void survey(Supplier<T> work, Consumer<T> then) {
          if (holdsSurveys) {
            surveys.add(() -> post(() -> then.accept(work.get())));
          } else {
            super.survey(work, then);
          }
        }
      };
    }
  };

  @Test
  void anOverviewIsNotChangedByWhatTheLoopDoesMeanwhile() {
    ScriptedHosts hosts = new ScriptedHosts("multi-paxos", slowSurveys);
    List<Overview> answers = new ArrayList<>();
    holdsSurveys = true;
    hosts.spare().running().orElseThrow().ask(core -> core.overview(answers::add));
    hosts.run(1);
    hosts.create();
    assertThat(answers).isEmpty();

    surveys.forEach(Runnable::run);
    hosts.run(1);

    assertThat(answers).singleElement().satisfies(old -> assertThat(old.groups()).isEmpty());
  }

  @Test
  void placementRunsOneRoundAtATimeAndThenGoesOn() {
    ScriptedHosts hosts = new ScriptedHosts("multi-paxos", slowSurveys);
    holdsSurveys = true;
    hosts.create();
    hosts.stop(hosts.spare());
    hosts.run(3);
    assertThat(surveys).hasSize(1);

    surveys.remove(0).run();
    hosts.run(1);

    assertThat(surveys).hasSize(1);
  }
}
