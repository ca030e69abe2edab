/**
 * File I/O for segments: channels, gathering writes, fsync, and a limit on open files. The entry
 * points are {@link io.kq.log.io.OpenFiles} and {@link io.kq.log.io.SegmentFile}, and tests inject
 * faults through {@link io.kq.log.io.LogFiles}. Any thread. Only this package and runtime.io may
 * use file channels. May import runtime.
 */
@NullMarked
package io.kq.log.io;

import org.jspecify.annotations.NullMarked;
