package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.transport.PeerAddress;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A host as another one, or it itself, sees it.
 *
 * <p>Later releases may add components.
 *
 * @param zone empty if it names none
 * @param labels what its program tells the others, such as further addresses
 * @param live whether it has been heard within {@code synod.host.timeout}
 * @param copies how many the master wants there, without that of the master itself
 * @param leaders for how many groups it is the preferred leader
 * @param health what its heartbeats say: why it is not ready, and whether its disk is slow or has
 *     lost files. Its other warnings are only in its own {@link Overview}. It is good if the host
 *     is not {@code live}, or runs a release that does not tell it
 */
@MayGrow
public record HostInfo(
    NodeId name, PeerAddress address, String zone, SortedMap<String, String> labels, boolean live,
    boolean draining, int copies, int leaders, Health health) {
  /** Copies the labels. */
  public HostInfo {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  /** One that reports no problem. */
  public HostInfo(NodeId name, PeerAddress address, String zone, SortedMap<String, String> labels,
      boolean live, boolean draining, int copies, int leaders) {
    this(name, address, zone, labels, live, draining, copies, leaders, Health.GOOD);
  }

  /** Whether it is {@link #live}, and reports no problem. */
  public boolean isReady() {
    return live && health.isReady();
  }
}
