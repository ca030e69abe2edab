/**
 * Group requests, independent of the protocol that carries them: finding the coordinator,
 * membership, offsets and administration. Each operation authorizes, validates and audits, and then
 * runs at the group's coordinator. The entry point is {@link
 * io.kq.broker.request.group.GroupRequests}. Any thread may call it, and nothing blocks. Imports
 * {@code broker.request} and {@code io.kq.metadata}.
 */
@NullMarked
package io.kq.broker.request.group;

import org.jspecify.annotations.NullMarked;
