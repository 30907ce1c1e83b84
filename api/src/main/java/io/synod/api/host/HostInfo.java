package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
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
 */
@MayGrow
public record HostInfo(
    NodeId name, PeerAddress address, String zone, SortedMap<String, String> labels, boolean live,
    boolean draining, int copies, int leaders) {
  /** Copies the labels. */
  public HostInfo {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }
}
