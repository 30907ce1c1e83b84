/**
 * The command {@code play}: a small cluster of real nodes in this process, which a page in the
 * browser shows and disturbs. Nodes report what they have on disk, because their plugins are
 * wrapped.
 */
package io.synod.tools.play;
