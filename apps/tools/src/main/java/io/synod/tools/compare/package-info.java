/** The command {@code compare}: variants side by side, as they should be and as measured. */
package io.synod.tools.compare;
