package io.synod.rules.bad.peers;

import io.synod.rules.bad.runtime.HigherModule;

final class ReachesUp {
  HigherModule up() {
    return new HigherModule();
  }
}
