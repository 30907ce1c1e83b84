@Internal(except = {Leaks.class, String.class})
package io.synod.rules.bad.boundary;

import io.synod.api.Internal;
