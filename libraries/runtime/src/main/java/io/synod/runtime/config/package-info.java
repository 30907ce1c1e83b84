/**
 * Resolves files, environment and overrides to a {@link io.synod.runtime.config.NodeConfig}: every
 * value has its type and is within its range, each slot has one plugin, and all errors are reported
 * together. Below it, {@code file} reads the files, {@code text} converts single values, and
 * {@code check} examines their combination.
 *
 * <p>Precedence, the highest first: {@code -D key=value}, environment, file, variant, default. The
 * environment variable {@code SYNOD_RETRANSMISSION_INTERVAL} sets
 * {@code synod.retransmission.interval}: dots and dashes become underscores. If a key stands in a
 * properties file and in a file that it includes, the later one counts. The same key twice in one
 * file is an error.
 *
 * <p>May use its sub-packages, {@code store} and {@code injection}, {@code security}, and the
 * algorithms for their keys and variants. Never {@code wiring} or a running node.
 */
@Internal(except = {
    Catalog.class, ConfigurationInputs.class, InvalidConfigurationException.class, NodeConfig.class,
    Origin.class, Variant.class
}, exceptDeprecated = {"BadConfiguration", "Inputs"})
package io.synod.runtime.config;

import io.synod.api.Internal;
