/**
 * Resolves files, environment and overrides to a {@link io.synod.runtime.config.NodeConfig}: every
 * value has its type and is within its range, each slot has one plugin, and all errors are reported
 * together.
 *
 * <p>Precedence, the highest first: {@code -D key=value}, environment, file, variant, default. The
 * environment variable {@code SYNOD_RETRANSMISSION_INTERVAL} sets
 * {@code synod.retransmission.interval}: dots and dashes become underscores. If a key stands in a
 * properties file and in a file that it includes, the later one counts. The same key twice in one
 * file is an error.
 */
@Internal(except = {
    Catalog.class, ConfigurationInputs.class, InvalidConfigurationException.class, NodeConfig.class,
    Origin.class, Variant.class
}, exceptDeprecated = {"BadConfiguration", "Inputs"})
package io.synod.runtime.config;

import io.synod.api.Internal;
