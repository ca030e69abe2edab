/**
 * Reads of tiered records through a bounded cache. Entry type: {@link
 * io.kq.log.remote.read.RemoteLogs}.
 *
 * <p>Any thread. No call waits for the store: one that needs a download starts it and throws {@link
 * io.kq.log.remote.read.RemoteMissException}, and its caller repeats it when told to. May call log,
 * log.remote, log.remote.format, log.producer, log.segment, log.slice, protocol and runtime.
 */
@NullMarked
package io.kq.log.remote.read;

import org.jspecify.annotations.NullMarked;
