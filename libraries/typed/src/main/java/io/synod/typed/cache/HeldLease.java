package io.synod.typed.cache;

import io.synod.typed.Keys;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** A lease as its holder knows it, from the request on. Only {@link #use} needs no step. */
final class HeldLease {
  private final LeaseCommands.Acquire request;
  private final Set<Object> cached = new LinkedHashSet<>();
  private Optional<LeaseCommands.Grant> grant = Optional.empty();
  private int writes;
  /** Rises with each write of the holder. */
  private long version;
  private volatile long until;
  private volatile boolean used = true;

  HeldLease(LeaseCommands.Acquire request) {
    this.request = request;
  }

  LeaseCommands.Acquire request() {
    return request;
  }

  String id() {
    return request.id();
  }

  Set<Object> cached() {
    return cached;
  }

  boolean covers(List<String> keys) {
    return keys.stream()
        .allMatch(key -> request.leased().stream().anyMatch(own -> Keys.covers(own, key)));
  }

  Optional<LeaseCommands.Grant> grant() {
    return grant;
  }

  /** The lease counts from the request, because the answer may have been on its way for long. */
  void granted(LeaseCommands.Grant answer, long askedAt) {
    grant = Optional.of(answer);
    until = askedAt + answer.terms().duration().toNanos();
  }

  boolean lasts(long now) {
    return grant.isPresent() && now - until < 0;
  }

  /** Asks for a renewal. For a granted lease, returns whether it lasts. */
  boolean use(long now) {
    if (!used) { // a write at each read would make threads compete for the cache line
      used = true;
    }
    return now - until < 0;
  }

  /** Whether it was used since the last call. */
  boolean takeUse() {
    boolean was = used;
    used = false;
    return was;
  }

  void beginWrite() {
    writes++;
    version++;
  }

  void endWrite() {
    writes--;
  }

  /** An answer may be kept if this is present, and the same before and after its query. */
  OptionalLong steadyVersion() {
    return grant.isPresent() && writes == 0 ? OptionalLong.of(version) : OptionalLong.empty();
  }
}
