/** The servers under test, with their disks, witnesses and master. */
package io.synod.tools.torture.cluster;
