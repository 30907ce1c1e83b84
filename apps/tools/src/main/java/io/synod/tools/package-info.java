/** Commands for developers: demo, benchmarks, the paper's measurements and the simulator. */
package io.synod.tools;
