/**
 * Reads configuration files, with the files that they include: properties, YAML and JSON. Each key
 * keeps its file and line for error messages.
 *
 * <p>May use {@code config}, {@code text}, {@code check} and {@code security}, and the parsers of
 * these formats. Never the algorithms.
 */
@Internal
package io.synod.runtime.config.file;

import io.synod.api.Internal;
