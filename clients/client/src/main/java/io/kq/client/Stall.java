package io.kq.client;

import io.kq.protocol.RejectedException;
import java.time.Duration;

/**
 * Why a partition currently cannot be read or written.
 *
 * @param why the latest error, such as NO_LEADER or UNREACHABLE
 * @param lasts the time since the stall was first seen or, for a producer, since the oldest waiting
 *     record was sent
 */
public record Stall(RejectedException why, Duration lasts) {}
