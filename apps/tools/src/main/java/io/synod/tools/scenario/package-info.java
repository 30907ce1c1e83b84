/**
 * The frame of all benchmarks and demos. A {@code Scenario} asks its {@code Run} for a cluster,
 * puts it under load, and returns a report. {@code ScenarioRunner} does the rest for a command, and
 * the options that commands share are mixins. {@code Fork} measures in a JVM of its own.
 *
 * <p>May use {@code cluster}, {@code load}, {@code report} and the server. Never a command.
 */
package io.synod.tools.scenario;
