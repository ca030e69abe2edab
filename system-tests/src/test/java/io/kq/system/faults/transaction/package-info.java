/** Faults under a transactional workload. {@code system-tests/fault-run.sh} runs them. */
@NullMarked
package io.kq.system.faults.transaction;

import org.jspecify.annotations.NullMarked;
