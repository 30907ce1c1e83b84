/** One run and its phases: faults, recovery, idle time, and a large command. */
@Internal
package io.synod.testkit.simulator.run;

import io.synod.api.Internal;
