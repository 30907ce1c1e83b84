/**
 * The deprecated names of the types in {@link io.synod.api.abd}.
 *
 * <p>May use {@code abd} and {@code model}. Nothing new belongs here.
 */
package io.synod.api.memory;
