/** The clients, and the checks of their answers. */
package io.synod.tools.torture.workload;
