/** {@code synod bench --move}: measures a change of all members under load. */
package io.synod.tools.bench.move;
