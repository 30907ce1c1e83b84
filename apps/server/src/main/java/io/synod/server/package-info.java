/**
 * The {@code synod} command line, and the server that runs a node. This package has {@code Main}
 * and the keys of the server; the module {@code tools} adds commands for developers.
 * <ul>
 * <li>The state: {@code kv} is the state machine, and {@code resp} its Redis port.
 * <li>The admin port: {@code admin} has its answers, {@code http} the port itself, and
 *     {@code admin.client} the other end.
 * <li>The commands: {@code command}, {@code members}, {@code backup}, {@code keys} and
 *     {@code diskserver}; {@code cli} has what they share.
 * </ul>
 *
 * <p>May use its sub-packages, which use only {@code ServerSettings} from here. Never the tools or
 * the testkit.
 */
package io.synod.server;
