package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.codec.ShardCodec;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.TopicIndex;
import io.kq.metadata.heartbeat.MemberTiming;
import io.kq.metadata.heartbeat.PollingMembers;
import io.kq.metadata.heartbeat.StreamsHeartbeat;
import io.kq.metadata.heartbeat.StreamsMembers;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.shard.ShardRecord;
import io.kq.metadata.shard.ShardRecordSize;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** A simulated shard with streams group {@code g}, and the topics {@code a} and {@code b}. */
final class StreamsShard {
    /** Longer than a test, so that only the protocol moves tasks. */
    private static final int SESSION_MILLIS = 3_600_000;

    final SimulatedShard shard = new SimulatedShard();
    final PollingMembers polling = new PollingMembers(shard::hasTopic);
    int standbys;
    int initialDelayMillis;
    int assignmentIntervalMillis;

    private final StreamsMembers members = new StreamsMembers(polling, this::partitionCount);
    private int topicsCreated;

    StreamsShard() {
        create("b", 3);
    }

    /** Creates a topic, or adds partitions. */
    void create(String name, int partitions) {
        TopicIndex.Topic known = shard.topics.get(name);
        UUID id = known == null ? new UUID(1, ++topicsCreated) : known.id();
        shard.creates(name, new TopicIndex.Topic(id, partitions));
    }

    int partitionCount(String name) {
        return TopicIndex.of(shard.topics).partitionCount(name);
    }

    ConsumerGroup group() {
        return shard.image.groupOrEmpty("g").consumerGroup();
    }

    void send(StreamThread thread) {
        MemberTiming timing =
                new MemberTiming(SESSION_MILLIS, 100, 1_000, assignmentIntervalMillis, true);
        thread.send(
                members,
                shard.coordinator,
                new StreamsHeartbeat.Settings(timing, standbys, initialDelayMillis, 5_000));
    }

    void heartbeat(StreamThread thread) {
        send(thread);
        shard.pass(Duration.ofMillis(20));
        thread.receive(false);
    }

    void settle(List<StreamThread> threads) {
        for (int round = 0; round < 20; round++) {
            for (StreamThread thread : threads) {
                heartbeat(thread);
                thread.work();
            }
        }
    }

    /** The next coordinator starts from a snapshot. */
    void failOver() {
        ShardImage before = shard.image;
        List<ShardRecord> records = before.records();
        byte[] bytes = ShardCodec.encode(new ShardBatch(1, 1, 0, records));
        assertThat((long) bytes.length).isLessThanOrEqualTo(ShardRecordSize.bound(records) + 16);
        shard.image =
                ShardImage.restored(
                        before.index(),
                        before.term(),
                        before.lastBatchSequence(),
                        ShardCodec.decode(ByteBuffer.wrap(bytes)).records());
        assertThat(shard.image).isEqualTo(before);
        shard.failOver();
    }
}
