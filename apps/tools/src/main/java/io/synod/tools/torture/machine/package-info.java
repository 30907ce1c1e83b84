/**
 * The server process that runs a user's state machine. It writes each command and its result to a
 * file, which the workload checks later.
 *
 * <p>May use the runtime, the server and the testkit, but no other part of {@code torture}.
 */
package io.synod.tools.torture.machine;
