package io.kq.metadata.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import java.lang.management.ManagementFactory;
import java.util.Iterator;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ImageRecordsTest {

    private static MetadataImage withTopics(int count) {
        return Images.with(
                Images.withBrokers(0),
                IntStream.range(0, count)
                        .mapToObj(i -> Images.topic(new UUID(1, i), "t" + i, 100, 0))
                        .toArray(MetadataRecord[]::new));
    }

    private static long bytesAllocatedUntilTheFirstTopic(MetadataImage image) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Iterator<MetadataRecord> records = ImageRecords.of(image);
        MetadataRecord record = records.next();
        while (!(record instanceof TopicCreated)) {
            record = records.next();
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void convertsOneTopicAtATime() {
        MetadataImage image = withTopics(1_000);
        // The first call also loads classes.
        bytesAllocatedUntilTheFirstTopic(image);
        // All 100,000 partitions at once would take over 5 MB.
        assertThat(bytesAllocatedUntilTheFirstTopic(image)).isLessThan(500_000);
    }
}
