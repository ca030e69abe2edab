/** Faults under share groups. {@code system-tests/fault-run.sh} runs them. */
@NullMarked
package io.kq.system.faults.queue;

import org.jspecify.annotations.NullMarked;
