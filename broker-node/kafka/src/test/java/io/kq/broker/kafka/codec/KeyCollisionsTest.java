package io.kq.broker.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.testing.Frames;
import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnRequestData;
import io.kq.kafka.shaded.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import io.kq.kafka.shaded.common.message.AlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsRequestData;
import io.kq.kafka.shaded.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData;
import io.kq.kafka.shaded.common.message.DeleteGroupsRequestData;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData;
import io.kq.kafka.shaded.common.message.DescribeLogDirsRequestData;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData;
import io.kq.kafka.shaded.common.message.DescribeProducersRequestData.TopicRequest;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.JoinGroupRequestData;
import io.kq.kafka.shaded.common.message.OffsetDeleteRequestData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.UpdateFeaturesRequestData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.runtime.ManualClock;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The clock does not advance here, so the decoder's time limit rejects nothing. */
class KeyCollisionsTest {

    private static final int COUNT = 450;
    private static final String REJECTION = "too many equal or colliding keys";

    /** The keys of one array. */
    private record Keys(int count, IntFunction<String> name, IntUnaryOperator number) {
        static final Keys DISTINCT = new Keys(COUNT, i -> "topic-" + i, i -> i);
        static final Keys EQUAL = new Keys(COUNT, i -> "t", i -> 0);

        <E> void addNamed(Collection<E> to, Function<String, E> element) {
            IntStream.range(0, count).mapToObj(name).map(element).forEach(to::add);
        }

        <E> void addNumbered(Collection<E> to, IntFunction<E> element) {
            IntStream.range(0, count).map(number).mapToObj(element).forEach(to::add);
        }
    }

    /** An array that Kafka's classes keep in a hash table, in the request or its response. */
    record Keyed(String name, Function<Keys, ApiMessage> request) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Keyed> arrays() {
        return Stream.of(topicArrays(), adminArrays(), configArrays(), groupArrays())
                .flatMap(List::stream);
    }

    private static List<Keyed> topicArrays() {
        return List.of(
                new Keyed("Produce", KeyCollisionsTest::produce),
                new Keyed(
                        "DescribeProducers",
                        keys -> {
                            var request = new DescribeProducersRequestData();
                            keys.addNamed(
                                    request.topics(), name -> new TopicRequest().setName(name));
                            return request;
                        }),
                new Keyed(
                        "OffsetForLeaderEpoch",
                        keys -> {
                            var request = new OffsetForLeaderEpochRequestData();
                            keys.addNamed(
                                    request.topics(),
                                    name ->
                                            new OffsetForLeaderEpochRequestData
                                                            .OffsetForLeaderTopic()
                                                    .setTopic(name));
                            return request;
                        }),
                new Keyed(
                        "DeleteRecords topics",
                        keys -> {
                            var request = new DeleteRecordsRequestData();
                            keys.addNamed(
                                    request.topics(),
                                    name ->
                                            new DeleteRecordsRequestData.DeleteRecordsTopic()
                                                    .setName(name));
                            return request;
                        }),
                new Keyed(
                        "DeleteRecords partitions",
                        keys -> {
                            var topic = new DeleteRecordsRequestData.DeleteRecordsTopic();
                            keys.addNumbered(
                                    topic.partitions(),
                                    index ->
                                            new DeleteRecordsRequestData.DeleteRecordsPartition()
                                                    .setPartitionIndex(index));
                            return new DeleteRecordsRequestData().setTopics(List.of(topic));
                        }));
    }

    private static ApiMessage produce(Keys keys) {
        var request = new ProduceRequestData();
        var partition =
                new ProduceRequestData.PartitionProduceData().setRecords(MemoryRecords.EMPTY);
        keys.addNamed(
                request.topicData(),
                name ->
                        new ProduceRequestData.TopicProduceData()
                                .setName(name)
                                .setTopicId(new Uuid(0, name.hashCode()))
                                .setPartitionData(List.of(partition)));
        return request;
    }

    private static List<Keyed> adminArrays() {
        return List.of(
                new Keyed(
                        "CreateTopics topics",
                        keys -> {
                            var request = new CreateTopicsRequestData();
                            keys.addNamed(
                                    request.topics(),
                                    name ->
                                            new CreateTopicsRequestData.CreatableTopic()
                                                    .setName(name));
                            return request;
                        }),
                new Keyed("CreateTopics assignments", KeyCollisionsTest::assignments),
                new Keyed(
                        "CreatePartitions",
                        keys -> {
                            var request = new CreatePartitionsRequestData();
                            keys.addNamed(
                                    request.topics(),
                                    name ->
                                            new CreatePartitionsRequestData.CreatePartitionsTopic()
                                                    .setName(name)
                                                    .setAssignments(null));
                            return request;
                        }),
                new Keyed(
                        "DescribeLogDirs",
                        keys -> {
                            var request = new DescribeLogDirsRequestData();
                            keys.addNamed(
                                    request.topics(),
                                    name ->
                                            new DescribeLogDirsRequestData.DescribableLogDirTopic()
                                                    .setTopic(name));
                            return request;
                        }),
                new Keyed(
                        "ElectLeaders",
                        keys -> {
                            var request = new ElectLeadersRequestData();
                            keys.addNamed(
                                    request.topicPartitions(),
                                    name ->
                                            new ElectLeadersRequestData.TopicPartitions()
                                                    .setTopic(name));
                            return request;
                        }),
                new Keyed(
                        "UpdateFeatures",
                        keys -> {
                            var request = new UpdateFeaturesRequestData();
                            keys.addNamed(
                                    request.featureUpdates(),
                                    name ->
                                            new UpdateFeaturesRequestData.FeatureUpdateKey()
                                                    .setFeature(name));
                            return request;
                        }));
    }

    private static ApiMessage assignments(Keys keys) {
        var topic = new CreateTopicsRequestData.CreatableTopic();
        keys.addNumbered(
                topic.assignments(),
                index ->
                        new CreateTopicsRequestData.CreatableReplicaAssignment()
                                .setPartitionIndex(index));
        var request = new CreateTopicsRequestData();
        request.topics().add(topic);
        return request;
    }

    private static List<Keyed> configArrays() {
        return List.of(
                new Keyed(
                        "CreateTopics configs",
                        keys -> {
                            var topic = new CreateTopicsRequestData.CreatableTopic();
                            keys.addNamed(
                                    topic.configs(),
                                    name ->
                                            new CreateTopicsRequestData.CreatableTopicConfig()
                                                    .setName(name)
                                                    .setValue(null));
                            var request = new CreateTopicsRequestData();
                            request.topics().add(topic);
                            return request;
                        }),
                new Keyed(
                        "AlterConfigs resources",
                        keys -> {
                            var request = new AlterConfigsRequestData();
                            keys.addNamed(
                                    request.resources(),
                                    name ->
                                            new AlterConfigsRequestData.AlterConfigsResource()
                                                    .setResourceName(name));
                            return request;
                        }),
                new Keyed(
                        "IncrementalAlterConfigs configs",
                        keys -> {
                            var resource =
                                    new IncrementalAlterConfigsRequestData.AlterConfigsResource();
                            keys.addNamed(
                                    resource.configs(),
                                    name ->
                                            new IncrementalAlterConfigsRequestData.AlterableConfig()
                                                    .setName(name));
                            var request = new IncrementalAlterConfigsRequestData();
                            request.resources().add(resource);
                            return request;
                        }));
    }

    private static List<Keyed> groupArrays() {
        return List.of(
                new Keyed(
                        "JoinGroup",
                        keys -> {
                            var request = new JoinGroupRequestData();
                            keys.addNamed(
                                    request.protocols(),
                                    name ->
                                            new JoinGroupRequestData.JoinGroupRequestProtocol()
                                                    .setName(name));
                            return request;
                        }),
                new Keyed(
                        "OffsetDelete topics",
                        keys -> {
                            var request = new OffsetDeleteRequestData();
                            keys.addNamed(
                                    request.topics(),
                                    name ->
                                            new OffsetDeleteRequestData.OffsetDeleteRequestTopic()
                                                    .setName(name));
                            return request;
                        }),
                new Keyed("DeleteGroups", KeyCollisionsTest::deleteGroups),
                new Keyed(
                        "AlterShareGroupOffsets",
                        keys -> {
                            var request = new AlterShareGroupOffsetsRequestData();
                            keys.addNamed(
                                    request.topics(),
                                    name ->
                                            new AlterShareGroupOffsetsRequestTopic()
                                                    .setTopicName(name));
                            return request;
                        }));
    }

    private static ApiMessage deleteGroups(Keys keys) {
        var request = new DeleteGroupsRequestData();
        keys.addNamed(request.groupsNames(), name -> name);
        return request;
    }

    private static byte[] frame(ApiMessage request, int version) {
        return Frames.request(request, version, 0, "test");
    }

    private static ApiMessage decode(byte[] frame) throws MalformedRequestException {
        RequestDecoder decoder =
                new RequestDecoder(
                        Unpooled.wrappedBuffer(frame).skipBytes(Integer.BYTES),
                        32 << 20,
                        new ManualClock());
        RequestDecoder.Header header = decoder.header();
        return decoder.body(ApiKeys.forId(header.apiKey()), header.version()).data();
    }

    private static void assertRejected(byte[] frame) {
        assertThatThrownBy(() -> decode(frame))
                .isInstanceOf(MalformedRequestException.class)
                .hasMessageContaining(REJECTION);
    }

    @ParameterizedTest
    @MethodSource("arrays")
    void rejectsEqualKeysAndAcceptsDistinctOnesAtEveryVersion(Keyed array) throws Exception {
        ApiMessage equal = array.request().apply(Keys.EQUAL);
        ApiMessage distinct = array.request().apply(Keys.DISTINCT);
        for (int version = equal.lowestSupportedVersion();
                version <= equal.highestSupportedVersion();
                version++) {
            assertRejected(frame(equal, version));
            byte[] frame = frame(distinct, version);
            assertThat(frame(decode(frame), version)).isEqualTo(frame);
        }
    }

    /** Later versions are for Kafka's brokers, and are not served. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void checksTheTopicsAndPartitionsOfATransaction(int version) throws Exception {
        Keys one = new Keys(1, i -> "t", i -> 0);
        assertRejected(frame(addPartitions(Keys.EQUAL, one), version));
        assertRejected(frame(addPartitions(one, Keys.EQUAL), version));

        for (ApiMessage distinct :
                List.of(addPartitions(Keys.DISTINCT, one), addPartitions(one, Keys.DISTINCT))) {
            byte[] frame = frame(distinct, version);
            assertThat(frame(decode(frame), version)).isEqualTo(frame);
        }
    }

    private static ApiMessage addPartitions(Keys topics, Keys partitions) {
        List<Integer> indexes = new ArrayList<>();
        partitions.addNumbered(indexes, index -> index);
        var request = new AddPartitionsToTxnRequestData();
        topics.addNamed(
                request.v3AndBelowTopics(),
                name -> new AddPartitionsToTxnTopic().setName(name).setPartitions(indexes));
        return request;
    }

    @Test
    void rejectsDistinctNamesWithOneHashCode() {
        // "Aa" and "BB" have the same hash code.
        IntFunction<String> name =
                i -> Integer.toBinaryString(i | 1 << 13).replace("0", "Aa").replace("1", "BB");
        assertRejected(frame(deleteGroups(new Keys(COUNT, name, i -> i)), 2));
    }

    @Test
    void rejectsDistinctHashCodesThatShareASlot() {
        int count = 2_500;
        Keys keys = new Keys(count, i -> "", i -> i * (2 * count + 1));
        assertRejected(frame(assignments(keys), 7));
    }

    @Test
    void acceptsAProduceRequestForEveryTopicOfAFullBroker() throws Exception {
        byte[] frame = frame(produce(new Keys(32_768, i -> "topic-" + i, i -> i)), 9);
        assertThat(((ProduceRequestData) decode(frame)).topicData()).hasSize(32_768);
    }
}
