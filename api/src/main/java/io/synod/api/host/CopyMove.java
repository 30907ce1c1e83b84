package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.Optional;

/**
 * One step of a plan.
 *
 * <p>Later releases may add components.
 *
 * @param from empty for a copy that is added
 * @param to empty for a copy that is deleted
 */
@MayGrow
public record CopyMove(String group, Optional<NodeId> from, Optional<NodeId> to) {}
