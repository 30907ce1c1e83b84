/**
 * The key-value server, an application of the library. This package has {@code Main} and its keys.
 * {@code kv} is the state machine, {@code resp} its Redis port, and {@code shards} spreads it over
 * the groups of hosts. {@code command} and {@code backup} add it to the operator's commands.
 *
 * <p>May use its sub-packages, which use only {@code ServerSettings} from here. Never the tools or
 * the testkit.
 */
package io.synod.server;
