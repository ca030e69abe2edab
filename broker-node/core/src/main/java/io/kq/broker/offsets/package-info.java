/**
 * Copies committed offsets and group metadata to the topic {@code __consumer_offsets}, once a
 * client has asked for it (ADR 97). Entry type: {@link io.kq.broker.offsets.OffsetsExport}. It runs
 * on one event loop, which may block on the disk. Imports {@code broker.partition} and {@code
 * metadata}.
 */
@NullMarked
package io.kq.broker.offsets;

import org.jspecify.annotations.NullMarked;
