/**
 * Commands for developers. This package has no classes.
 * <ul>
 * <li>A package for each command: {@code demo}, {@code play}, {@code sim}, {@code history},
 *     {@code torture}, {@code bench}, {@code compare} and {@code figures}.
 * <li>What they share: {@code cluster} starts real nodes, {@code load} keeps them busy,
 *     {@code workload} checks their answers, {@code network} cuts and slows their links, and
 *     {@code report} presents the results.
 * <li>{@code scenario} is the frame of {@code bench}, {@code compare}, {@code figures} and
 *     {@code demo}.
 * </ul>
 *
 * <p>May use all other modules, also the testkit. The server finds the commands as services, and
 * never names them.
 */
package io.synod.tools;
