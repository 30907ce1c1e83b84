/**
 * The checked workload of {@code demo} and {@code torture}: clients of the key-value store that
 * record each answer, and the check of that history.
 *
 * <p>May use {@code load}, the server, Jedis and the checkers of the testkit. Never a command.
 */
package io.synod.tools.workload;
