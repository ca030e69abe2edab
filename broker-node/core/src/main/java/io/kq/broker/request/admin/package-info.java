/**
 * Administration, whichever protocol carried the request: topics, configs, leader elections,
 * reassignments and the state of the cluster. Entry type: {@link
 * io.kq.broker.request.admin.AdminOperations}. Each operation authorizes and audits its request.
 * Reads use this node's metadata image; changes go to the active controller through {@link
 * io.kq.broker.request.admin.MetadataChanges}. A rejection is either thrown or fails the returned
 * future. Any thread; never blocks. May call {@code broker.request}, {@code broker.config}, {@code
 * broker.census}, {@code metadata}, {@code protocol} and {@code runtime}, and reaches other nodes
 * only through {@link io.kq.broker.request.admin.RemoteController}, {@link
 * io.kq.broker.request.admin.RemoteBrokers} and {@link io.kq.broker.request.admin.LeaderOffsets}.
 */
@NullMarked
package io.kq.broker.request.admin;

import org.jspecify.annotations.NullMarked;
