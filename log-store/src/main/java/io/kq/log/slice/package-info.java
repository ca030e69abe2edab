/**
 * Slices: the results of log reads, which refer to batches without copying them. The entry point is
 * {@link io.kq.log.slice.LogSlice}. A slice has one owner at a time, on any thread, and reading it
 * blocks unless it is hot (likely to be in the page cache). May import log.io, log.producer,
 * log.segment and log.recovery.
 */
@NullMarked
package io.kq.log.slice;

import org.jspecify.annotations.NullMarked;
