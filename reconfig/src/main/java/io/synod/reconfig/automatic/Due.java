package io.synod.reconfig.automatic;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.reconfig.change.ChangeRequest.Kind;

/** A change that should be made. */
record Due(Kind kind, Era expected, Configuration wanted, String why) {}
