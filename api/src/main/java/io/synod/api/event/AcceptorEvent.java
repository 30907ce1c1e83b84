package io.synod.api.event;

import io.synod.api.MayGrow;

/** What this node's own acceptor reports. Later releases may add kinds. */
@MayGrow
public sealed interface AcceptorEvent {
  /** It has stored the first 1c whose configuration names exactly this store. */
  record StoreNamed() implements AcceptorEvent {}
}
