package io.synod.rules.bad.cycle.egg;

import io.synod.rules.bad.cycle.hen.Hen;

/** In a cycle with a sibling package. */
public final class Egg {
  Hen hatch() {
    return new Hen();
  }
}
