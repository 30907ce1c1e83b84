/**
 * Messages between the processes of one host over shared memory: Lynch's channels from shared
 * variables (6.852, class 23). There, channel C(i,j) is a variable x(i,j) that only i writes and
 * only j reads, and j polls for values that it has not seen. Here, x(i,j) is a ring in a mapped
 * file, with i's count of bytes written and j's count of bytes read, so that i can overwrite what j
 * has read.
 *
 * <p>Each node has a subdirectory, named after its port. It contains the file {@code listener},
 * which names the node that listens and is updated regularly while the node is alive, and {@code
 * <port of the writer>.ring} for each node that writes to it. A ring belongs to one run of its
 * writer and one run of its reader; its header names both. A new {@code listener} or a new ring
 * shows that a node has restarted. Messages of an earlier run are never read.
 *
 * <p>Clients use the transport {@code netty}, whose port also identifies the node.
 *
 * <p>May use the API, Agrona, {@code legacy}, and the transport {@code netty} for clients.
 */
@Internal
package io.synod.transport.shm;

import io.synod.api.Internal;
