package io.synod.api.lease;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Records who holds which resource until when. Both classes write the same bytes.
 *
 * @deprecated Use {@link LeaseTable}.
 */
@Deprecated
public final class NamedLeases {
  /** See {@link LeaseTable#MAX}. */
  public static final int MOST = LeaseTable.MAX;

  private final LeaseTable table;

  /**
   * A lease of one resource.
   *
   * @deprecated Use {@link LeaseTable.Grant}.
   */
  @Deprecated
  public record Grant(String holder, long token, long untilMillis, boolean revoked) {
    private static Grant of(LeaseTable.Grant grant) {
      return new Grant(grant.holder(), grant.token(), grant.untilMillis(), grant.revoked());
    }
  }

  /** Creates an empty table. */
  public NamedLeases() {
    this(new LeaseTable());
  }

  private NamedLeases(LeaseTable table) {
    this.table = table;
  }

  /** See {@link LeaseTable#acquire}. */
  public Optional<Grant> acquire(String resource, String holder, long millis, long nowMillis) {
    return table.acquire(resource, holder, millis, nowMillis).map(Grant::of);
  }

  /** See {@link LeaseTable#renew}. */
  public Optional<Grant> renew(String resource, long token, long millis, long nowMillis) {
    return table.renew(resource, token, millis, nowMillis).map(Grant::of);
  }

  /** See {@link LeaseTable#release}. */
  public boolean release(String resource, long token, long nowMillis) {
    return table.release(resource, token, nowMillis);
  }

  /** See {@link LeaseTable#revoke}. */
  public OptionalLong revoke(String resource, long nowMillis) {
    return table.revoke(resource, nowMillis);
  }

  /** See {@link LeaseTable#held}. */
  public Optional<Grant> held(String resource, long nowMillis) {
    return table.held(resource, nowMillis).map(Grant::of);
  }

  /** See {@link LeaseTable#copy}. */
  public NamedLeases copy() {
    return new NamedLeases(table.copy());
  }

  /** See {@link LeaseTable#grants}. */
  public Map<String, Grant> grants() {
    Map<String, Grant> grants = new TreeMap<>();
    table.grants().forEach((resource, grant) -> grants.put(resource, Grant.of(grant)));
    return grants;
  }

  /** See {@link LeaseTable#writeTo}. */
  public void writeTo(DataOutput out) throws IOException {
    table.writeTo(out);
  }

  /** See {@link LeaseTable#readFrom}. */
  public static NamedLeases readFrom(DataInput in) throws IOException {
    return new NamedLeases(LeaseTable.readFrom(in));
  }
}
