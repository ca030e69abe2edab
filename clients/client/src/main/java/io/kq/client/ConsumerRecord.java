package io.kq.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consumed record. Its arrays are copies that the application may keep.
 *
 * @param logAppendTime whether the broker, rather than the producer, set the timestamp
 */
@SuppressWarnings("ArrayRecordComponent")
public record ConsumerRecord(
        String topic,
        int partition,
        long offset,
        long timestampMillis,
        boolean logAppendTime,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<RecordHeader> headers) {}
