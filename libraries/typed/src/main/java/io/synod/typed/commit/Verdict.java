package io.synod.typed.commit;

import java.util.Collection;

/** What follows from the answers of groups. Silence never decides anything. */
enum Verdict {
  COMMIT,
  ABORT,
  /** Parts that are still prepared abort. But it may have committed everywhere, long ago. */
  EXPIRED,
  OPEN;

  /** {@code answers} has at most one from each group. */
  static Verdict of(TransactionId id, Collection<Phase> answers) {
    if (answers.contains(Phase.COMMITTED)) {
      return COMMIT;
    } else if (answers.contains(Phase.ABORTED)) {
      return ABORT;
    } else if (answers.contains(Phase.EXPIRED)) {
      return EXPIRED;
    }
    return answers.size() == id.groups().size() ? COMMIT : OPEN;
  }
}
