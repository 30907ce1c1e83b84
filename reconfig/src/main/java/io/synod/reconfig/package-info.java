/**
 * Changes of the members. This package has the eras that a node knows, which both sources of
 * configurations share.
 * <ul>
 * <li>{@code rules} says whether a cluster may have a configuration, and what it tolerates.
 * <li>{@code change} carries a change out, and {@code automatic} requests one when a member fails
 *     or returns.
 * <li>{@code log} and {@code master} are the plugins that say who decides the configurations.
 * </ul>
 *
 * <p>May use the API only. The sub-packages know the layers of a node through the API only, too.
 */
@Internal
package io.synod.reconfig;

import io.synod.api.Internal;
