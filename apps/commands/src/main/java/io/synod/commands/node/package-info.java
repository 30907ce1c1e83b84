/**
 * The commands for one node and its files, one class each: {@code status}, {@code config},
 * {@code explain}, {@code log}, {@code storage} and others. {@code ConfigurationLoader} reads the
 * configuration for all commands.
 *
 * <p>May use the libraries, the algorithms, {@code application}, {@code cli}, {@code client},
 * {@code cost} and {@code site}. Never the commands of other packages; they use this one.
 */
@Internal
package io.synod.commands.node;

import io.synod.api.Internal;
