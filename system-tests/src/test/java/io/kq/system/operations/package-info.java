/**
 * The fault run: a schedule of features, clients and faults on three node processes. Entry type:
 * {@link io.kq.system.operations.FaultRunMain}, which {@code system-tests/fault-run.sh} starts.
 * Every operation leaves a complete copy of each acknowledged record and a Raft majority that can
 * only elect a leader with all committed entries, so nothing may be lost. The one-node operations
 * have no second copy, and each checks what its fault may lose. One thread.
 */
@NullMarked
package io.kq.system.operations;

import org.jspecify.annotations.NullMarked;
