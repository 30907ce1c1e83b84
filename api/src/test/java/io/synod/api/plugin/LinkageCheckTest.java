package io.synod.api.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.election.WeakLeaderElection;
import org.junit.jupiter.api.Test;

class LinkageCheckTest {
  @SuppressWarnings("deprecation") // written as for a82f4a2
  record Wrapper(String name, Plugins.Election inner) implements Plugins.Election {
    @Override
    public WeakLeaderElection create(LayerContext context) {
      return inner.create(context);
    }
  }

  @Test
  void anOldElectionThatWrapsAnotherOneDoesNotFit() {
    assertThat(new LinkageCheck(getClass().getClassLoader()).mismatch(Wrapper.class.getName()))
        .get().asString().contains("calls io.synod.api.plugin.Plugins$Election.create");
  }
}
