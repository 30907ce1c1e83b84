/**
 * The command {@code bench}: measures a cluster in this process under load, and the limits of the
 * machine. The sub-packages have its other measurements: {@code peers}, {@code move},
 * {@code failover}, {@code redis}, {@code scaling}, {@code witness}, {@code disk} and
 * {@code groups}.
 *
 * <p>May use its sub-packages, {@code cluster}, {@code load}, {@code network} and {@code report},
 * the libraries and the server. Never another command of the tools.
 */
package io.synod.tools.bench;
