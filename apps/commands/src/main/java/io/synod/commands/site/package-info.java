/**
 * What commands know about sites: the options for them, and the comparison of rules.
 *
 * <p>May use the libraries, the algorithms and {@code cli}.
 */
@Internal
package io.synod.commands.site;

import io.synod.api.Internal;
