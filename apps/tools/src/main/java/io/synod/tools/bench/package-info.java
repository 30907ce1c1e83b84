/**
 * The command {@code bench}. Each measurement is a scenario in one file. Those with several parts,
 * or with other systems, have a sub-package.
 *
 * <p>May use its sub-packages, {@code scenario}, {@code cluster}, {@code load}, {@code network} and
 * {@code report}, the libraries and the server. Never another command of the tools.
 */
package io.synod.tools.bench;
