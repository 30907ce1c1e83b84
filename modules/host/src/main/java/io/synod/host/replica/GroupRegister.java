package io.synod.host.replica;

import io.synod.api.host.GroupId;
import io.synod.api.message.HostMessage;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.host.directory.Order;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The register of one group of Vertical Paxos at the master of the hosts. A refusal is silence for
 * the node. A repetition waits for the answer that is under way, because after a failure thousands
 * of groups ask at once, and their repetitions would only make the master slower.
 */
final class GroupRegister implements CompareAndSetRegister {
  private final HostLink host;
  private final GroupId group;
  /** By order. Only its first caller is answered: the answer may be older than a later call. */
  private final Map<ByteBuffer, Consumer<byte[]>> asked = new LinkedHashMap<>();

  GroupRegister(HostLink host, GroupId group) {
    this.host = host;
    this.group = group;
  }

  @Override
  public void compareAndSet(byte[] expected, byte[] update, Consumer<byte[]> then) {
    Order order = new Order.Swap(group, expected, update);
    ByteBuffer key = ByteBuffer.wrap(order.encode());
    boolean reads = Arrays.equals(expected, update);
    boolean first = !asked.containsKey(key);
    asked.putIfAbsent(key, then);
    if (first) {
      host.ask(reads ? HostMessage.Call.Kind.QUERY : HostMessage.Call.Kind.COMMAND, order,
          answer -> {
            Consumer<byte[]> caller = asked.remove(key);
            if (answer.status() == HostMessage.Answer.Status.DONE) {
              caller.accept(answer.bytes());
            }
          });
    }
  }
}
