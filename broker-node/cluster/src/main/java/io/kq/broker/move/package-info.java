/**
 * Voters at new addresses. Entry types: {@link io.kq.broker.move.MoveCheck} (blocking, once at the
 * start), {@link io.kq.broker.move.VoterLocator} (on its event loop, while the node runs) and
 * {@link io.kq.broker.move.StaleEndpoints} (any thread). ADR 51 has the design.
 */
@NullMarked
package io.kq.broker.move;

import org.jspecify.annotations.NullMarked;
