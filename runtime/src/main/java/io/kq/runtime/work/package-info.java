/**
 * The age of a node's oldest unfinished work, from which health tells whether it makes progress.
 * Entry type: {@link io.kq.runtime.work.WorkMonitor}. Any thread; nothing blocks. Imports only its
 * parent.
 */
@NullMarked
package io.kq.runtime.work;

import org.jspecify.annotations.NullMarked;
