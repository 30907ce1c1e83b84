package io.synod.replication.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.ReplicationMessage.StateHash;
import io.synod.api.message.ReplicationMessage.StateHash.HashStatus;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateComparison;
import io.synod.api.storage.ContentHash;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class HashCollectionTest {
  private static final InstanceId AT = InstanceId.of(7);
  private static final List<NodeId> REPLICAS =
      List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));

  /** The last replica has that balance and that order of its line; the others have 0 for both. */
  private static StateComparison compare(int balance, int order) throws IOException {
    HashCollection answers = new HashCollection(AT, REPLICAS, 0, 1);
    for (NodeId replica : REPLICAS) {
      long share = replica.equals(REPLICAS.get(2)) ? 1 : 0;
      answers.add(replica, new StateHash(AT, HashStatus.DONE, "1", ContentHash.of(out -> {
        out.write((int) share * balance);
        ((ContentHash.Parts) out).add(new ContentHash.Part("Bank.balance", share * balance, 0));
        ((ContentHash.Parts) out).add(new ContentHash.Part("Bank.line", 0, share * order));
      })), 0);
    }
    return answers.result(0).orElseThrow();
  }

  @Test
  void aDifferenceNamesBothSidesAndTheParts() throws IOException {
    assertThat(compare(5, 0).describe()).contains("in Bank.balance: [n1, n2] and [n3]")
        .doesNotContain("Bank.line");
  }

  @Test
  void anotherOrderIsReportedButOutvotesNobody() throws IOException {
    StateComparison result = compare(0, 1);

    assertThat(result.reorderedParts()).containsExactly("Bank.line");
    assertThat(result.verdict()).isEqualTo(StateComparison.Verdict.EQUAL);
    assertThat(compare(0, 0).reorderedParts()).isEmpty();
  }
}
