/**
 * The command {@code demo}: runs a cluster with clients and faults in one process, and checks the
 * results.
 */
package io.synod.tools.demo;
