package io.synod.rules.bad.host;

import io.synod.rules.bad.runtime.HigherModule;

final class ReachesUp {
  HigherModule up() {
    return new HigherModule();
  }
}
