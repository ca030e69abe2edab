/**
 * Segments and segment lists: appending, scanning and rolling. The entry points are {@link
 * io.kq.log.segment.Segment}, {@link io.kq.log.segment.SegmentList} and {@link
 * io.kq.log.segment.BatchScanner}. One thread appends at a time, concurrently with readers. May
 * import log.io, log.layout and protocol.
 */
@NullMarked
package io.kq.log.segment;

import org.jspecify.annotations.NullMarked;
