/** The deprecated names of the types in {@link io.synod.api.abd}. */
package io.synod.api.memory;
