/**
 * What a node tells the kernel about its threads. Start with {@link
 * io.kq.broker.scheduling.TimeSlices}.
 */
@NullMarked
package io.kq.broker.scheduling;

import org.jspecify.annotations.NullMarked;
