/**
 * The workloads and observers of the fault run. Each is a {@link io.kq.system.harness.Companion}
 * with its own threads.
 */
@NullMarked
package io.kq.system.operations.load;

import org.jspecify.annotations.NullMarked;
