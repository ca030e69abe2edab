/**
 * Lists a share group's dead letters and sends them back. Entry type: {@link
 * io.kq.broker.request.redrive.DeadLetterRequests}, which runs the blocking rest on its own
 * threads. Imports {@code broker.request} and {@code protocol}.
 */
@NullMarked
package io.kq.broker.request.redrive;

import org.jspecify.annotations.NullMarked;
