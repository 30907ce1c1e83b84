/** Clusters for the JUnit tests of applications. */
@Internal(except = SynodCluster.class)
package io.synod.junit;

import io.synod.api.Internal;
