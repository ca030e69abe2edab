package io.kq.broker.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.Frames;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import io.kq.kafka.shaded.common.message.DescribeGroupsRequestData;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData.TopicRequest;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData.TopicPartitions;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchPartition;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchTopic;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.runtime.Clock;
import io.kq.runtime.heap.HeapLimit;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What a request is charged, when serving it takes much more memory than its frame. */
class RequestDecoderTest {

    /** The limit with the default heap. */
    private static final long HEAP_BYTES_MAX = HeapLimit.KAFKA_REQUEST_BYTES.of(512 << 20);

    /** As many partitions as a broker with that heap may host. */
    private static final int BROKER_PARTITIONS_MAX = 32_768;

    private static long decode(ApiMessage request, int version) throws MalformedRequestException {
        return decode(request, version, Clock.system());
    }

    private static long decode(ApiMessage request, int version, Clock clock)
            throws MalformedRequestException {
        // A correlation id must not be taken for the length of an array.
        byte[] frame = Frames.request(request, version, Integer.MAX_VALUE, "test");
        RequestDecoder decoder =
                new RequestDecoder(
                        Unpooled.wrappedBuffer(frame).skipBytes(Integer.BYTES),
                        HEAP_BYTES_MAX,
                        clock);
        decoder.body(ApiKeys.forId(request.apiKey()), decoder.header().version());
        return decoder.heapBytes();
    }

    /** The APIs that repeat a topic's name for each partition, in errors or in the audit log. */
    static Stream<Arguments> partitionsOfOneTopic() {
        String topic = "t".repeat(32_000);
        int count = 10_000;
        List<Integer> indexes = IntStream.range(0, count).boxed().toList();
        var commit = new OffsetCommitRequestData();
        commit.topics()
                .add(
                        new OffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(
                                        Collections.nCopies(
                                                count, new OffsetCommitRequestPartition())));
        var records = new DeleteRecordsRequestData();
        records.topics()
                .add(
                        new DeleteRecordsTopic()
                                .setName(topic)
                                .setPartitions(
                                        Collections.nCopies(count, new DeleteRecordsPartition())));
        var producers = new DescribeProducersRequestData();
        producers.topics().add(new TopicRequest().setName(topic).setPartitionIndexes(indexes));
        var elect = new ElectLeadersRequestData();
        elect.topicPartitions().add(new TopicPartitions().setTopic(topic).setPartitions(indexes));
        var reassign = new AlterPartitionReassignmentsRequestData();
        reassign.topics()
                .add(
                        new ReassignableTopic()
                                .setName(topic)
                                .setPartitions(
                                        Collections.nCopies(count, new ReassignablePartition())));
        return Stream.of(
                Arguments.of("OffsetCommit", commit, 2),
                Arguments.of("OffsetCommit", commit, 9),
                Arguments.of("OffsetDelete", offsetDelete(topic, count), 0),
                Arguments.of("DeleteRecords", records, 0),
                Arguments.of("DeleteRecords", records, 2),
                Arguments.of("DescribeProducers", producers, 0),
                Arguments.of("ElectLeaders", elect, 0),
                Arguments.of("ElectLeaders", elect, 2),
                Arguments.of("AlterPartitionReassignments", reassign, 0),
                Arguments.of("OffsetDelete, valid name", offsetDelete("t".repeat(249), 100_000), 0),
                Arguments.of("OffsetDelete, short name", offsetDelete("t", 600_000), 0));
    }

    private static ApiMessage offsetDelete(String topic, int count) {
        var request = new OffsetDeleteRequestData();
        request.topics()
                .add(
                        new OffsetDeleteRequestTopic()
                                .setName(topic)
                                .setPartitions(
                                        IntStream.range(0, count)
                                                .mapToObj(index ->
                                                        new OffsetDeleteRequestPartition()
                                                                .setPartitionIndex(index))
                                                .toList()));
        return request;
    }

    @ParameterizedTest(name = "{0} v{2}")
    @MethodSource("partitionsOfOneTopic")
    void aSmallFrameWithLargeResultsIsRejected(String name, ApiMessage request, int version) {
        assertThatThrownBy(() -> decode(request, version))
                .as(name)
                .isInstanceOf(MalformedRequestException.class)
                .hasMessageContaining("needs more than " + HEAP_BYTES_MAX + " bytes of heap");
    }

    @Test
    void aFetchMayNameEveryPartitionOfAFullBrokerEachInItsOwnTopic() throws Exception {
        FetchTopic topic =
                new FetchTopic()
                        .setTopic("t".repeat(60))
                        .setPartitions(List.of(new FetchPartition()));
        FetchRequestData fetch =
                new FetchRequestData().setTopics(Collections.nCopies(BROKER_PARTITIONS_MAX, topic));

        for (int version : List.of(4, 11, 12, 18)) {
            assertThat(decode(fetch, version)).isLessThanOrEqualTo(HEAP_BYTES_MAX);
        }
    }

    /** A second passes at each look, of which the thread has run for {@code cpuMillis}. */
    private static Clock busyMachine(int cpuMillis) {
        return new Clock() {
            private long looks;

            @Override
            public long nanoTime() {
                return Duration.ofSeconds(++looks).toNanos();
            }

            @Override
            public long threadCpuNanos() {
                return Duration.ofMillis(++looks * cpuMillis).toNanos();
            }

            @Override
            public long epochMillis() {
                return 0;
            }
        };
    }

    @Test
    void onlyCpuTimeCountsTowardsTheTimeLimit() throws Exception {
        var request = new DescribeGroupsRequestData().setGroups(Collections.nCopies(50_000, "g"));

        assertThat(decode(request, 0, busyMachine(1))).isPositive();
        assertThatThrownBy(() -> decode(request, 0, busyMachine(1000)))
                .hasMessageContaining("longer than 2 s of CPU time");
    }

    @Test
    void aLongStringIsChargedOnceUnlessAnArrayFollowsIt() throws Exception {
        var partition = new OffsetCommitRequestPartition().setCommittedMetadata("m".repeat(4096));
        var topic =
                new OffsetCommitRequestTopic().setPartitions(Collections.nCopies(10, partition));
        var commit = new OffsetCommitRequestData().setTopics(Collections.nCopies(10, topic));

        assertThat(decode(commit, 10)).isBetween(100 * 4096L, 100 * 4500L);
    }
}
