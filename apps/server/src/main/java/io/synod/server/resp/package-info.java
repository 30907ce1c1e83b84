/**
 * The Redis port: Redis clients on one side, and on the other a node, or the shards of a host.
 *
 * <pre>
 * bytes --&gt; RespParser --&gt; RespSession --&gt; BatchSender --&gt; Node.submit / Node.read
 *                              |                              |
 *                     queue of PendingReply &lt;-- replies ------+   --&gt; bytes in order
 * </pre>
 *
 * <p>Order on one connection: the requests that arrive while the node has a batch form the next
 * batch. A batch of reads only needs no log entry; a batch that contains a write goes through the
 * log as a whole. So the requests of a connection always take effect one after the other, however
 * many are sent at once.
 *
 * <p>At a host, {@link io.synod.server.resp.Keyspace} finds the shard of each request, or redirects
 * it. Each shard gets its own batch, so requests for different shards run side by side.
 *
 * <p>Memory: {@link io.synod.server.resp.PortMemory} counts everything that the port stores for
 * clients, and a batch is sent only when there is space for its replies.
 *
 * <p>May use {@code kv}, {@code keys}, {@code shards}, {@code security} and Netty. It reaches nodes
 * through the API, and takes only limits and measurements from other modules. Never a command.
 */
package io.synod.server.resp;
