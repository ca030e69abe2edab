package io.kq.broker.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.Frames;
import io.kq.kafka.shaded.common.message.DescribeGroupsRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchPartition;
import io.kq.kafka.shaded.common.message.FetchRequestData.FetchTopic;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData.MetadataRequestTopic;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.PartitionProduceData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.TopicProduceData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.runtime.ManualClock;
import io.kq.runtime.heap.HeapLimit;
import io.netty.buffer.Unpooled;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request may name all that the default heap allows to exist, with the longest names. */
@Tag("heavy")
class LargestRequestsTest {

    private static final long DECODED_BYTES_MAX = HeapLimit.KAFKA_REQUEST_BYTES.of(512 << 20);
    private static final int BROKER_PARTITIONS_MAX = 32_768;
    private static final int CLUSTER_PARTITIONS_MAX = 131_072;
    private static final int GROUPS_MAX = 100_000;
    private static final String TOPIC = "t".repeat(249);

    private static void assertDecoded(ApiMessage request, int version) throws Exception {
        byte[] frame = Frames.request(request, version, 0, "c".repeat(255));
        RequestDecoder decoder =
                new RequestDecoder(
                        Unpooled.wrappedBuffer(frame).skipBytes(Integer.BYTES),
                        DECODED_BYTES_MAX,
                        new ManualClock());

        ApiMessage decoded =
                decoder.body(ApiKeys.forId(request.apiKey()), decoder.header().version()).data();

        // Not isEqualTo, whose failure would print both.
        assertThat(decoded.equals(request)).isTrue();
    }

    private static ProduceRequestData produceTo(int topicCount) {
        ProduceRequestData request = new ProduceRequestData();
        for (int i = 0; i < topicCount; i++) {
            request.topicData()
                    .add(
                            new TopicProduceData()
                                    .setName((i + TOPIC).substring(0, TOPIC.length()))
                                    .setPartitionData(List.of(new PartitionProduceData())));
        }
        return request;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 12})
    void produce(int version) throws Exception {
        assertDecoded(produceTo(BROKER_PARTITIONS_MAX), version);
    }

    /** Either the decoder or the check of the keys notices it first. */
    @ParameterizedTest
    @ValueSource(ints = {1_000, 7_500, 10_000})
    void aLowerLimitIsReportedAsOneThatCanBeRaised(int topicCount) throws Exception {
        byte[] frame = Frames.request(produceTo(topicCount), 12, 0, "test");
        RequestDecoder decoder =
                new RequestDecoder(
                        Unpooled.wrappedBuffer(frame).skipBytes(Integer.BYTES),
                        1 << 20,
                        new ManualClock());
        short version = decoder.header().version();

        assertThatThrownBy(() -> decoder.body(ApiKeys.PRODUCE, version))
                .isInstanceOfSatisfying(
                        MalformedRequestException.class,
                        e -> assertThat(e.exceedsHeapLimit()).isTrue());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 12})
    void fetch(int version) throws Exception {
        var topic = new FetchTopic().setTopic(TOPIC).setPartitions(List.of(new FetchPartition()));
        assertDecoded(
                new FetchRequestData().setTopics(Collections.nCopies(BROKER_PARTITIONS_MAX, topic)),
                version);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void listOffsets(int version) throws Exception {
        var topic =
                new ListOffsetsTopic()
                        .setName(TOPIC)
                        .setPartitions(List.of(new ListOffsetsPartition()));
        assertDecoded(
                new ListOffsetsRequestData()
                        .setTopics(Collections.nCopies(BROKER_PARTITIONS_MAX, topic)),
                version);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 13})
    void metadata(int version) throws Exception {
        var topic = new MetadataRequestTopic().setName(TOPIC);
        assertDecoded(
                new MetadataRequestData()
                        .setTopics(Collections.nCopies(CLUSTER_PARTITIONS_MAX, topic)),
                version);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 6})
    void describeGroups(int version) throws Exception {
        assertDecoded(
                new DescribeGroupsRequestData()
                        .setGroups(Collections.nCopies(GROUPS_MAX, "g".repeat(255))),
                version);
    }
}
