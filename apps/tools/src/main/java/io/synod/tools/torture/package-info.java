/** Fault tests with real server processes: {@code synod torture}. */
package io.synod.tools.torture;
