/**
 * Atomic registers without consensus: the interface for applications, and the tags that order the
 * values.
 *
 * <p>May use {@code model}, and {@code memory} to stay compatible with its names.
 */
package io.synod.api.abd;
