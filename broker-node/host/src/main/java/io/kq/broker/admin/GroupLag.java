package io.kq.broker.admin;

import io.kq.protocol.TopicIdPartition;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** What one group has not read of the partitions of one topic that are led here. One thread. */
final class GroupLag {

    private final Tags tags;
    private long records;
    private long recordsElsewhere;

    /** Where the group goes on in those that it has not read to the end. */
    private final Map<TopicIdPartition, Long> unread = new HashMap<>();

    GroupLag(String group, String topic) {
        this.tags = Tags.of("group", group, "topic", topic);
    }

    /** The group has committed {@code offset} of a partition that ends at {@code end}. */
    void add(TopicIdPartition partition, long offset, long end) {
        if (offset < end) {
            records += end - offset;
            unread.put(partition, offset);
        }
    }

    /** The same of partitions that another node leads. */
    void addElsewhere(long lag) {
        recordsElsewhere += lag;
    }

    Tags tags() {
        return tags;
    }

    long records() {
        return records + recordsElsewhere;
    }

    /**
     * How long the oldest of them has been there, as far as they are led here; empty if one of the
     * partitions cannot tell.
     */
    OptionalDouble seconds(HostedPartitions partitions, long nowMillis) {
        if (unread.isEmpty() && recordsElsewhere > 0) {
            return OptionalDouble.empty();
        }
        long oldest = nowMillis;
        for (Map.Entry<TopicIdPartition, Long> first : unread.entrySet()) {
            OptionalLong written = partitions.timestampMillis(first.getKey(), first.getValue());
            if (written.isEmpty()) {
                return OptionalDouble.empty();
            }
            oldest = Math.min(oldest, written.getAsLong());
        }
        return OptionalDouble.of((double) (nowMillis - oldest) / TimeUnit.SECONDS.toMillis(1));
    }
}
