/**
 * What a configuration means for a cluster. {@link io.synod.reconfig.rules.ConfigurationRules}
 * judges it, whether it comes from a file, a request or automation. The rules look at properties
 * of plugins, never at their names.
 *
 * <p>May use the API and the settings of changes.
 */
@Internal
package io.synod.reconfig.rules;

import io.synod.api.Internal;
