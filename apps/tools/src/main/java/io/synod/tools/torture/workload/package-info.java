/**
 * The clients, for the key-value store or a user's state machine, and the checks of their answers.
 *
 * <p>May use {@code cluster} and {@code machine}, the Java client and Jedis, and the checkers of
 * the testkit. Never the faults or the report.
 */
package io.synod.tools.torture.workload;
