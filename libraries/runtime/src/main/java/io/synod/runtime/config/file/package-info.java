/** Reads configuration files: properties, YAML and JSON. */
@Internal
package io.synod.runtime.config.file;

import io.synod.api.Internal;
