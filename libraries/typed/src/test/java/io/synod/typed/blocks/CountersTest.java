package io.synod.typed.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.typed.TypedClient;
import io.synod.typed.blocks.Counters.Add;
import io.synod.typed.blocks.Counters.Value;
import org.junit.jupiter.api.Test;

class CountersTest {
  @Test
  void countersAreSeparate() {
    TypedClient<Blocks> client = Blocks.client();

    assertThat(client.submit(new Add("visits", 2))).isEqualTo(2);
    assertThat(client.submit(new Add("visits", 3))).isEqualTo(5);
    assertThat(client.query(new Value("visits"))).isEqualTo(5);
    assertThat(client.query(new Value("errors"))).isZero();
    assertThat(client.submit(new Add("visits", -5))).isZero();
  }
}
