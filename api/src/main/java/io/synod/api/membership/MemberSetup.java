package io.synod.api.membership;

import io.synod.api.MayGrow;

/**
 * What a member runs, as it has reported since its last start. The members of a cluster may differ
 * in all of this while they are changed one by one. Immutable.
 *
 * <p>Later releases may add components.
 *
 * @param storage the name of its storage
 * @param transport the name of its transport; two names with {@code +} while it accepts both
 * @param tls {@code on}, {@code off}, or {@code mixed} while it accepts both kinds of connections;
 *     {@code external} if its operator says that its transport is secured by other means
 * @param election the name of its election
 * @param release its version and commit
 * @param register the name of its register
 * @param consensus the name of its consensus; for Synod's own, the mode in which it runs
 */
@MayGrow
public record MemberSetup(
    String storage, String transport, String tls, String election, String release,
    String register, String consensus) {
  /** A setup whose register and consensus are not known, and so are empty. */
  public MemberSetup(
      String storage, String transport, String tls, String election, String release) {
    this(storage, transport, tls, election, release, "", "");
  }
}
