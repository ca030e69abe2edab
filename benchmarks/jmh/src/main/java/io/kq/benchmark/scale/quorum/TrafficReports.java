package io.kq.benchmark.scale.quorum;

import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.DescribeTrafficRequest;
import io.kq.internal.v1.DescribeTrafficResponse;
import io.kq.internal.v1.LedTopic;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What brokers tell the console's history on each voter: the partitions that they lead, all empty.
 * Lightweight brokers keep no image, so the reports are prepared for them. Any thread.
 */
final class TrafficReports {

    private final AtomicInteger sent = new AtomicInteger();
    private volatile Map<Integer, DescribeTrafficResponse> byBroker = Map.of();

    /** From now on brokers report what they lead in this image. */
    void prepare(MetadataImage image) {
        Map<Integer, DescribeTrafficResponse.Builder> builders = new HashMap<>();
        for (TopicImage topic : image.topics().values()) {
            byLeader(topic)
                    .forEach(
                            (leader, led) ->
                                    builders.computeIfAbsent(
                                                    leader,
                                                    id -> DescribeTrafficResponse.newBuilder())
                                            .addTopics(led));
        }
        Map<Integer, DescribeTrafficResponse> reports = new HashMap<>();
        builders.forEach((leader, report) -> reports.put(leader, report.build()));
        byBroker = reports;
    }

    private static Map<Integer, LedTopic.Builder> byLeader(TopicImage topic) {
        Map<Integer, LedTopic.Builder> led = new HashMap<>();
        for (int i = 0; i < topic.partitions().size(); i++) {
            led.computeIfAbsent(
                            topic.partitions().get(i).leader(),
                            id -> LedTopic.newBuilder().setTopicId(UuidBytes.of(topic.id())))
                    .addPartitions(i)
                    .addStartOffsets(0)
                    .addEndOffsets(0)
                    .addSizesBytes(0);
        }
        return led;
    }

    DescribeTrafficResponse answer(int brokerId, DescribeTrafficRequest request) {
        DescribeTrafficResponse report = byBroker.get(brokerId);
        if (report == null || request.getTotalsOnly()) {
            return DescribeTrafficResponse.getDefaultInstance();
        }
        sent.incrementAndGet();
        return report;
    }

    /** Whether as many reports were sent as one sample by each voter takes. */
    boolean wereSampled() {
        return sent.get() >= Voter.COUNT * byBroker.size();
    }
}
