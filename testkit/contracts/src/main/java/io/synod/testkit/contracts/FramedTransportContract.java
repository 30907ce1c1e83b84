package io.synod.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import org.junit.jupiter.api.Test;

/** Additional properties of transports that send messages in frames of a limited size. */
public abstract class FramedTransportContract extends TransportContract {
  /**
   * Settings under which messages of more than {@code bytes} are too large. Override it unless the
   * plugin has the key {@code synod.transport.max-frame}.
   */
  protected Settings maxFrame(int bytes) {
    return settingsWith("synod.transport.max-frame", bytes, "maxFrame");
  }

  /** Which of the two logs a message that only the receiver finds too large. */
  protected TransportNode reportsTooLarge(TransportNode sender, TransportNode receiver) {
    return sender;
  }

  @Test
  @Expects("If messages have a size limit, the sender drops a larger one and logs the id of the"
      + " peer and the limit in bytes. The messages before and after it arrive.")
  void aMessageThatIsTooLargeIsDroppedAndTheOthersArrive() throws Exception {
    TransportNode sender = node("c", "n4", ANYWHERE, maxFrame(100_000));
    sender.knows(n2());
    n2().knows(sender);
    sender.reaches(n2(), 1);
    sender.queue(n2().id(), chunk(2, 50_000));
    sender.queue(n2().id(), chunk(3, 100_001));
    sender.queue(n2().id(), chunk(4, 50_000));
    sender.flush();
    assertThat(number(n2().next())).as("the number of the next message").isEqualTo(2);
    assertThat(number(n2().next())).as("the number of the next message").isEqualTo(4);
    sender.says("n2", "100000");
  }

  @Test
  @Expects("A message above the limit of the receiver is not delivered, and one side logs that"
      + " limit in bytes. Later messages arrive.")
  void aMessageThatIsTooLargeForTheReceiverIsReportedAndTheNextArrives() throws Exception {
    TransportNode receiver = node("c", "n4", ANYWHERE, maxFrame(100_000));
    receiver.knows(n1());
    n1().knows(receiver);
    n1().reaches(receiver, 1);
    n1().send(receiver.id(), chunk(3, 100_001));
    reportsTooLarge(n1(), receiver).says("100000");
    assertThat(receiver.arrived()).as("delivered messages").isEmpty();
    n1().reaches(receiver, 4);
    n1().reaches(n2(), 5);
  }
}
