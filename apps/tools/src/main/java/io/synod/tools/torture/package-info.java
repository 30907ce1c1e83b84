/**
 * Fault tests with real server processes: {@code synod torture}. This package has the command and
 * the course of a run. Its parts, from the lowest:
 * <ul>
 * <li>{@code machine} is the server for a user's state machine.
 * <li>{@code cluster} starts and kills them.
 * <li>{@code workload} sends requests and checks the answers.
 * <li>{@code report} records what happens.
 * <li>{@code fault} does the damage, and repairs it.
 * </ul>
 *
 * <p>May use all of these. Each of them uses only lower ones, and never this package.
 */
package io.synod.tools.torture;
