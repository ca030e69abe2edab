/**
 * Routine operations, mixed with kills by a seed, on three real nodes under load. Entry type:
 * {@link io.kq.system.operations.MixedOperationsScenario}; {@code system-tests/operations.sh} runs
 * many schedules. Every operation leaves a complete copy of each acknowledged record and a Raft
 * majority that can only elect a leader with all committed entries, so nothing may be lost. The
 * test's thread.
 */
@NullMarked
package io.kq.system.operations;

import org.jspecify.annotations.NullMarked;
