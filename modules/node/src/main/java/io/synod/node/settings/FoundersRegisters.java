package io.synod.node.settings;

import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.model.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Lets the first members differ in their registers, if these are of one kind. Their comparison has
 * only the name, because earlier releases refuse any other text. So a comparison with another name
 * waits until that peer has told its settings, which have the kind. Loop thread only.
 */
final class FoundersRegisters {
  private final RegisterKind own;
  private final PeerSettings peers;
  private final BiConsumer<NodeId, CompareSettings> compare;
  private final Map<NodeId, CompareSettings> waiting = new TreeMap<>();

  FoundersRegisters(
      RegisterKind own, PeerSettings peers, BiConsumer<NodeId, CompareSettings> compare) {
    this.own = own;
    this.peers = peers;
    this.compare = compare;
  }

  void onMessage(NodeId from, CompareSettings theirs) {
    waiting.remove(from);
    String name = theirs.values().getOrDefault(NodeSettings.REGISTER, own.name());
    Optional<RegisterKind> told =
        peers.of(from).flatMap(RegisterKind::in).filter(known -> known.name().equals(name));
    if (own.fits(told.orElse(new RegisterKind(name, name)))) {
      SortedMap<String, String> values = new TreeMap<>(theirs.values());
      values.replace(NodeSettings.REGISTER, own.name());
      compare.accept(from, new CompareSettings(values));
    } else if (told.isPresent() || peers.ofEarlierRelease().contains(from)) {
      compare.accept(from, theirs);
    } else {
      waiting.put(from, theirs);
    }
  }

  /** That peer has told its settings or its release. */
  void onNews(NodeId from) {
    Optional.ofNullable(waiting.get(from)).ifPresent(theirs -> onMessage(from, theirs));
  }
}
