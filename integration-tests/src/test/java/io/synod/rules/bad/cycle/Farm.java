package io.synod.rules.bad.cycle;

import io.synod.rules.bad.cycle.hen.Hen;

/** In a cycle with a sub-package, which is allowed. */
public final class Farm {
  Hen buy() {
    return new Hen();
  }
}
