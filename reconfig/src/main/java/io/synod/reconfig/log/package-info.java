/**
 * The option {@code log}: the replicated log itself decides the configurations.
 *
 * <p>May use the API and {@code master}, whose source serves both options, so that a cluster can
 * change between them.
 */
@Internal
package io.synod.reconfig.log;

import io.synod.api.Internal;
