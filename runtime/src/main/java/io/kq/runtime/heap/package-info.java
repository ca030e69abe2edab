/**
 * How a node divides its heap (ADR 86). Entry type: {@link io.kq.runtime.heap.MemoryPlan}. Any
 * thread; nothing blocks. Imports only its parent.
 */
@NullMarked
package io.kq.runtime.heap;

import org.jspecify.annotations.NullMarked;
