/**
 * What has happened in a run so far. Several oracles share these records.
 *
 * <p>May use {@code oracle}, the API, and the state of {@code reconfig.master}. Never a property.
 */
@Internal
package io.synod.testkit.oracle.history;

import io.synod.api.Internal;
