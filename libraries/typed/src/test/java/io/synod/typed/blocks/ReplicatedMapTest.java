package io.synod.typed.blocks;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.typed.TypedClient;
import io.synod.typed.blocks.ReplicatedMap.Get;
import io.synod.typed.blocks.ReplicatedMap.Keys;
import io.synod.typed.blocks.ReplicatedMap.Put;
import io.synod.typed.blocks.ReplicatedMap.Remove;
import io.synod.typed.blocks.ReplicatedMap.Replace;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicatedMapTest {
  private final TypedClient<Blocks> client = Blocks.client();

  @Test
  void commandsReturnThePreviousValue() {
    assertThat(client.submit(new Put<>("b", "1"))).isEmpty();
    assertThat(client.submit(new Put<>("b", "2"))).contains("1");
    assertThat(client.query(new Get<String>("b"))).contains("2");
    assertThat(client.submit(new Remove<String>("b"))).contains("2");
    assertThat(client.query(new Get<String>("b"))).isEmpty();
  }

  @Test
  void aValueIsReplacedOnlyIfItIsTheExpectedOne() {
    assertThat(client.submit(new Replace<>("a", Optional.of("0"), "1"))).isFalse();
    assertThat(client.submit(new Replace<>("a", Optional.empty(), "1"))).isTrue();
    assertThat(client.submit(new Replace<>("a", Optional.empty(), "2"))).isFalse();
    assertThat(client.submit(new Replace<>("a", Optional.of("1"), "2"))).isTrue();
  }

  @Test
  void keysAreSorted() {
    for (String key : new String[] {"c", "a", "d", "b"}) {
      client.submit(new Put<>(key, key));
    }
    assertThat(client.query(new Keys<String>("b", 2))).containsExactly("b", "c");
  }
}
