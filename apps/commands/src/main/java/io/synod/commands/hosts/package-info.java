/**
 * {@code synod hosts} and {@code synod groups}: show and change hosts and groups while they serve,
 * over the admin port of one host. Only {@code recover} reads the directories of stopped hosts.
 *
 * <p>May use {@code client}, the requests of {@code admin}, and {@code cli}; for a recovery
 * also {@code node}, {@code application} and the runtime.
 */
@Internal
package io.synod.commands.hosts;

import io.synod.api.Internal;
