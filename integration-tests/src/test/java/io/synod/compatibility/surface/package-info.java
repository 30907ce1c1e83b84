/**
 * Lists what programs and scripts can use of this build, and compares it with the lists of earlier
 * releases. Every list comes from the real code or its real output.
 */
package io.synod.compatibility.surface;
