/**
 * The write side of tiered storage: uploads, total retention and the deletion of objects, on each
 * partition's leader. Entry type: {@link io.kq.broker.tiering.Tiering}. One thread schedules, and a
 * few others talk to the store; no producer or consumer waits for either. May call
 * broker.partition, log, metadata, protocol and runtime.
 */
@NullMarked
package io.kq.broker.tiering;

import org.jspecify.annotations.NullMarked;
