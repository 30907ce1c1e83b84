package io.synod.typed.commit;

import io.synod.typed.Context;
import io.synod.typed.Extension;
import io.synod.typed.Housekeeping;
import io.synod.typed.Query;

/**
 * The state machine answers this itself, with {@link Whereabouts#of}. It is not nested there,
 * because Javadoc 17 crashes on a public type in an undocumented record.
 */
@Extension
public record AskWhereabouts() implements Query<Transactions.In, Whereabouts>, Housekeeping {
  @Override
  public Whereabouts answer(Transactions.In state, Context context) {
    return new Whereabouts(context.timeMillis(), 0, "", false);
  }
}
