/**
 * The command {@code bench}: measures a cluster in this process under load, and the limits of the
 * machine.
 */
package io.synod.tools.bench;
