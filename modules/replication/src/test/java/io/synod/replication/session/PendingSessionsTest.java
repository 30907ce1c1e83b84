package io.synod.replication.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.replication.log.LeaderForwarder;
import io.synod.testkit.fake.FakeBroadcast;
import io.synod.testkit.fake.LayerHarness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The gateway frees the slot of a request for a session when it gets the answer. */
class PendingSessionsTest {
  private final LayerHarness harness = new LayerHarness();
  private final NodeContext context = harness.context(Settings.DEFAULTS);
  private final PendingSessions sessions = new PendingSessions(context.random(),
      () -> InstanceId.NONE, new LeaderForwarder(context, new FakeBroadcast()),
      harness::retransmission);

  @Test
  void eachRepeatedRequestIsAnsweredOnce() {
    List<String> answers = new ArrayList<>();
    sessions.open(5, 100, session -> answers.add("first " + session));
    sessions.open(5, 200, session -> answers.add("second " + session));
    sessions.open(5, 300, session -> answers.add("third " + session));
    sessions.expireDeadlines(100);
    sessions.opened(5, 77);
    sessions.expireDeadlines(300);
    assertThat(answers).containsExactly("first -1", "second 77", "third 77");
    assertThat(sessions.isEmpty()).isTrue();
    assertThat(harness.timers()).isZero();
  }
}
