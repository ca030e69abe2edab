/** Faults under share groups. {@code system-tests/faults/queues.sh} runs them. */
@NullMarked
package io.kq.system.faults.queue;

import org.jspecify.annotations.NullMarked;
