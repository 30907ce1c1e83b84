package io.synod.runtime.node;

import io.synod.api.model.InstanceId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.Transport;
import io.synod.runtime.node.io.ProcessOutput;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.monitor.CertificateWatch;

/**
 * What differs between a node with a log and one with atomic registers. {@link NodeStarter} calls
 * the methods from {@link #prepare} to {@link #start} in this order, in the first turn of the loop.
 *
 * @param <N> what the embedding program gets
 */
interface NodeKind<N> {
  /** Opens the store and creates the algorithms. If it throws, it has closed what it opened. */
  interface Factory<N> {
    NodeKind<N> open(NodeThreads threads, CertificateWatch certificate) throws StorageException;
  }

  Storage storage();

  Transport transport();

  ProcessOutput output();

  EventLoop.Turn turn();

  /** What a stop must close, apart from the threads. */
  Shutdown.Resources resources();

  /** Opens what the records of the journal are applied to. */
  default void prepare() throws StorageException {}

  /** Takes one record of the journal. */
  void recover(DurableRecord record);

  /** All records are replayed; refuses a store that cannot be used. */
  void replayed(InstanceId neededSnapshot) throws StorageException;

  Transport.PeerReceiver peers();

  ClientReceiver clients();

  /** The transport listens: takes part in the protocol. */
  void start() throws StorageException;

  /** On the loop, after the start: runs {@code then} there when the stored state is back. */
  default void whenRestored(Runnable then) {
    then.run();
  }

  /** Called by the thread that starts the node, when {@link #start} has returned. */
  N handle(Shutdown shutdown);
}
