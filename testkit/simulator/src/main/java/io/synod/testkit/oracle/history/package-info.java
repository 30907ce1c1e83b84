/** What has happened in a run so far. Several oracles share these records. */
@Internal
package io.synod.testkit.oracle.history;

import io.synod.api.Internal;
