package io.synod.api.plugin;

import io.synod.api.MayGrow;

/** How a transport protects a node that has certificates. Later releases may add kinds. */
@MayGrow
public enum Authentication {
  /**
   * It does not. A node with certificates then refuses its clients and warns, unless {@code
   * synod.transport.secured} names it, or it only decorates {@code netty} or {@code shm}.
   */
  NONE,
  /** All its connections use TLS with the {@link TransportKeys}. */
  TLS,
  /** Those of clients do. Peers use no network, and the operating system keeps other users out. */
  TLS_FOR_CLIENTS,
  /** It needs none, because only code in the node's own process can reach it. */
  SAME_PROCESS
}
