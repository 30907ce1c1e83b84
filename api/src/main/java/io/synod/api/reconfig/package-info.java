/**
 * The source of configurations: it knows which configuration follows which.
 *
 * <p>May use {@code model}, {@code event}, and the records of {@code storage}. Never a layer.
 */
@Internal(except = {
    CompareAndSetRegister.class, ConfigurationSource.class, ForwardingConfigurationSource.class
})
package io.synod.api.reconfig;

import io.synod.api.Internal;
