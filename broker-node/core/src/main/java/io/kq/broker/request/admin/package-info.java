/**
 * Admin requests, independent of the protocol that carries them: topics, configs, leader elections,
 * reassignments and the state of the cluster. The entry point is {@link
 * io.kq.broker.request.admin.AdminOperations}. Each operation authorizes and audits its request.
 * Reads use this node's metadata image, and changes go to the active controller through {@link
 * io.kq.broker.request.admin.MetadataChanges}. A rejection is either thrown or fails the returned
 * future. Any thread may call an operation, and none blocks.
 *
 * <p>May call {@code broker.request}, {@code broker.config}, {@code broker.census}, {@code
 * metadata}, {@code protocol} and {@code runtime}. It reaches other nodes only through {@link
 * io.kq.broker.request.admin.RemoteController}, {@link io.kq.broker.request.admin.RemoteBrokers}
 * and {@link io.kq.broker.request.admin.LeaderOffsets}.
 */
@NullMarked
package io.kq.broker.request.admin;

import org.jspecify.annotations.NullMarked;
