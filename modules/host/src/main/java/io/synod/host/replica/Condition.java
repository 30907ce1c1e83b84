package io.synod.host.replica;

import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.host.directory.Copy;
import io.synod.host.directory.Wire;
import io.synod.peers.fitness.MemberFacts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What a host says about itself with its heartbeats. It is only a hint, and decides which host or
 * replica is chosen first. Immutable.
 *
 * @param health why the host is not ready, and the warning about its machine
 * @param unfit the numbers of its replicas that should get no clients and no leadership
 * @param unheard the hosts that it does not hear
 */
public record Condition(Health health, Extent extent, List<Long> unfit, List<NodeId> unheard) {
  /** Also that of a host whose release does not tell it. */
  public static final Condition GOOD =
      new Condition(Health.GOOD, Extent.LISTED, List.of(), List.of());

  /** With these limits it fits into the smallest frame that can be configured. */
  private static final int MAX_TEXT = 500;
  private static final int MAX_UNFIT = 128;
  private static final int MAX_UNHEARD = 8;

  /** Which replicas are unfit. */
  public enum Extent {
    LISTED,
    /** Too many for a list, so all count. */
    MANY,
    /** All, because the disk is slow. */
    SLOW,
    /** All, because the disk or the heap is almost full. */
    FULL,
    /** All, because files are lost, and the host may not start again. */
    DAMAGED
  }

  public Condition {
    health = new Health(
        health.problem().map(Condition::shortened), health.warning().map(Condition::shortened));
    extent = extent == Extent.LISTED && unfit.size() > MAX_UNFIT ? Extent.MANY : extent;
    unfit = extent == Extent.LISTED ? unfit.stream().sorted().toList() : List.of();
    unheard = unheard.stream().limit(MAX_UNHEARD).toList();
  }

  private static String shortened(String text) {
    return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "…" : text;
  }

  public boolean isFit(Copy copy) {
    return extent == Extent.LISTED && Collections.binarySearch(unfit, copy.number()) < 0;
  }

  /** The disk of each of its replicas. */
  public MemberFacts.Disk disk() {
    return switch (extent) {
      case SLOW -> MemberFacts.Disk.HANGING;
      case FULL -> MemberFacts.Disk.FULL;
      default -> MemberFacts.Disk.GOOD;
    };
  }

  /** Whether the host should take no replicas, and give up its leaders. */
  public boolean isSick() {
    return extent == Extent.SLOW || extent == Extent.FULL || extent == Extent.DAMAGED;
  }

  /** Whether it is not ready because of the replicas that it has, as after a restart. */
  public boolean isBehind() {
    return !health.isReady() && (extent == Extent.MANY || !unfit.isEmpty());
  }

  /** The problem, or else the warning; empty without both. */
  public String text() {
    return health.problem().or(health::warning).orElse("");
  }

  public void writeTo(DataOutputStream out) throws IOException {
    out.writeUTF(health.problem().orElse(""));
    out.writeUTF(health.warning().orElse(""));
    Wire.constant(extent, out);
    Wire.list(unfit, (number, to) -> to.writeLong(number), out);
    Wire.list(unheard, (host, to) -> to.writeUTF(host.name()), out);
  }

  public static Condition readFrom(DataInputStream in) throws IOException {
    return new Condition(new Health(readText(in), readText(in)), Wire.constant(in, Extent.class),
        Wire.list(in, DataInputStream::readLong), Wire.list(in, from -> NodeId.of(from.readUTF())));
  }

  private static Optional<String> readText(DataInputStream in) throws IOException {
    return Optional.of(in.readUTF()).filter(text -> !text.isEmpty());
  }
}
