package io.synod.rules.bad.cycle.hen;

import io.synod.rules.bad.cycle.Farm;
import io.synod.rules.bad.cycle.egg.Egg;

/** In a cycle with a sibling package. */
public final class Hen {
  Egg lay() {
    return new Egg();
  }

  Farm home() {
    return new Farm();
  }
}
