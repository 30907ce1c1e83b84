package io.synod.typed.commit;

import io.synod.typed.Keyed;
import java.util.List;

/** A request that no guard may hold back, because locks end through it. */
interface Keyless extends Keyed {
  @Override
  default List<String> keys() {
    return List.of();
  }
}
