package io.synod.server.kv;

import io.synod.api.lease.LeaseTable;
import io.synod.api.lease.LeaseTable.Grant;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * LEASE and HOLDER: leases of named resources. {@code LEASE ACQUIRE resource holder millis} returns
 * a token, or 0 while another holder has the lease. {@code RENEW resource token millis} and
 * {@code RELEASE resource token} return 1 or 0. {@code REVOKE resource} returns the milliseconds
 * after which the resource is free at the latest. {@code HOLDER resource} returns the holder, the
 * token, the milliseconds left and whether the lease is revoked, or nil.
 */
final class LeaseCommands {
  private static final int ALL = 3;
  private static final int HOLDER_FIELDS = 4;
  private static final int REPLACED = 0xfffd;

  private LeaseCommands() {}

  static void lease(KeyValueStore store, CommandArguments arguments, Replies out) throws KvError {
    try {
      out.integer(run(store, arguments));
    } catch (IllegalArgumentException e) {
      throw new KvError("ERR " + e.getMessage());
    }
  }

  private static long run(KeyValueStore store, CommandArguments arguments) throws KvError {
    String resource = text(arguments, 1);
    LeaseTable leases = store.leasesToChange(resource);
    long now = store.now();
    if (arguments.is(0, "ACQUIRE") && arguments.count() == ALL + 1) {
      Optional<Grant> grant =
          leases.acquire(resource, text(arguments, 2), arguments.number(ALL), now);
      return grant.map(Grant::token).orElse(0L);
    } else if (arguments.is(0, "RENEW") && arguments.count() == ALL + 1) {
      return bit(
          leases.renew(resource, arguments.number(2), arguments.number(ALL), now).isPresent());
    } else if (arguments.is(0, "RELEASE") && arguments.count() == ALL) {
      return bit(leases.release(resource, arguments.number(2), now));
    } else if (arguments.is(0, "REVOKE") && arguments.count() == 2) {
      return leases.revoke(resource, now).orElse(now) - now;
    }
    throw new KvError("ERR LEASE takes ACQUIRE resource holder millis, RENEW resource token millis,"
        + " RELEASE resource token or REVOKE resource");
  }

  static void holder(KeyValueStore store, CommandArguments arguments, Replies out) {
    Optional<Grant> held = store.leases().held(text(arguments, 0), store.now());
    if (held.isEmpty()) {
      out.bulk((byte[]) null);
      return;
    }
    Grant grant = held.get();
    out.array(HOLDER_FIELDS);
    out.bulk(grant.holder());
    out.integer(grant.token());
    out.integer(store.left(grant.untilMillis()));
    out.integer(bit(grant.revoked()));
  }

  /** The name that the client gave. One that was no UTF-8 has lost its bytes, and so its slot. */
  static Optional<byte[]> key(String resource) {
    return Optional.of(resource).filter(name -> name.indexOf(REPLACED) < 0)
        .map(name -> name.getBytes(StandardCharsets.UTF_8));
  }

  private static long bit(boolean yes) {
    return yes ? 1 : 0;
  }

  private static String text(CommandArguments arguments, int index) {
    return new String(arguments.bytes(index), StandardCharsets.UTF_8);
  }
}
