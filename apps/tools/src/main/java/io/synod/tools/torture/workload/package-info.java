/**
 * What the clients do in a fault test, with the key-value store or a user's state machine.
 *
 * <p>May use {@code cluster} and {@code machine}, the shared {@code tools.workload}, the Java
 * client and the testkit. Never the faults or the report.
 */
package io.synod.tools.torture.workload;
