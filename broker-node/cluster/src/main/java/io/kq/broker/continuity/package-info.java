/**
 * Keeps a voter whose volume was replaced by an older copy from voting with what it has forgotten.
 * The entry type is {@link io.kq.broker.continuity.ContinuityGuard}, which runs on an event loop of
 * its own. ADR 49 has the design.
 */
@NullMarked
package io.kq.broker.continuity;

import org.jspecify.annotations.NullMarked;
