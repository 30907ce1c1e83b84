/**
 * The commands for one node and its files, one class each: {@code server}, {@code status},
 * {@code config}, {@code explain}, {@code log}, {@code storage} and others.
 * {@code ConfigurationLoader} reads the configuration for all commands, and {@code RunningServer}
 * joins a node or a host and its ports.
 *
 * <p>May use the libraries, the algorithms, {@code cli}, {@code cost}, {@code kv}, {@code shards}
 * and the ports. Never the commands of other packages; they use this one.
 */
package io.synod.server.command;
