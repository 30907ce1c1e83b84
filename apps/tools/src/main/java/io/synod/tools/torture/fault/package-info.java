/** The kinds of faults, and the repairs after them. */
package io.synod.tools.torture.fault;
