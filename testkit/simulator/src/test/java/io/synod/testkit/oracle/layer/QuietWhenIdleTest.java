package io.synod.testkit.oracle.layer;

import static io.synod.testkit.oracle.Recorded.L1;
import static io.synod.testkit.oracle.Recorded.LOW;
import static io.synod.testkit.oracle.Recorded.N1;
import static io.synod.testkit.oracle.Recorded.N2;
import static io.synod.testkit.oracle.Recorded.at;

import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.peers.timing.Periods;
import io.synod.testkit.oracle.Recorded;
import org.junit.jupiter.api.Test;

/** Endless messages in an idle cluster are found. */
class QuietWhenIdleTest {
  private final Recorded findings = new Recorded();
  private final QuietWhenIdle oracle = new QuietWhenIdle(findings, Periods.of(Settings.DEFAULTS));

  private void sent(NodeId to, int times) {
    for (int i = 0; i < times; i++) {
      oracle.sent(L1, to, new Prepare(LOW, Era.ZERO, at(1)));
    }
  }

  @Test
  void messagesUnderLoadAndToItselfAreNotCounted() {
    sent(N2, 2 * QuietWhenIdle.MAX);
    oracle.idle();
    sent(N1, 2 * QuietWhenIdle.MAX);
    sent(N2, QuietWhenIdle.MAX);
    findings.green();
  }

  @Test
  void messagesForDecisionsAreNotCounted() {
    oracle.idle();
    sent(N2, QuietWhenIdle.MAX);
    oracle.delivered(L1, at(1), Recorded.value(1));
    sent(N2, QuietWhenIdle.MAX);
    findings.green();
  }

  @Test
  void endlessMessagesAreFound() {
    oracle.idle();
    sent(N2, QuietWhenIdle.MAX + 1);
    findings.red(QuietWhenIdle.class, "to n2 since");
  }
}
