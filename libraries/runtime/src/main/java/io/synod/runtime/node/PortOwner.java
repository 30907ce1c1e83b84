package io.synod.runtime.node;

/** A node or host that closes a port of its process. Every started one implements it. */
public interface PortOwner {
  /** Sets what its {@code close} and {@code kill} run first, perhaps several times. */
  void closeFirst(Runnable port);
}
