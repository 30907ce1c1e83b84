/** An HTTP port with access checks and streams, for the admin port and the playground. */
package io.synod.server.http;
