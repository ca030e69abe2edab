package io.kq.broker.kafka.log;

import static io.kq.broker.kafka.log.Requests.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.kafka.shaded.common.message.DeleteRecordsRequestData;
import io.kq.kafka.shaded.common.message.DeleteRecordsResponseData;
import io.kq.kafka.shaded.common.message.DescribeProducersResponseData;
import io.kq.kafka.shaded.common.message.ListOffsetsRequestData;
import io.kq.kafka.shaded.common.message.ListOffsetsResponseData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochRequestData;
import io.kq.kafka.shaded.common.message.OffsetForLeaderEpochResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.protocol.record.CompressionCodec;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** ListOffsets, OffsetForLeaderEpoch, DeleteRecords, InitProducerId and DescribeProducers. */
class OffsetHandlersTest {

    @TempDir private static Path directory;

    private static LogNode node;

    @BeforeAll
    static void start() {
        node = LogNode.onDisk(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Epoch 0 has the timestamps 1000 to 1002, epoch 2 has 1000 again, and epoch 3 is current. */
    private static Requests withHistory() {
        Requests topic = node.topic(1);
        node.write(topic, batch("a", "b", "c"));
        node.reelect(topic, List.of(1), List.of(1));
        node.reelect(topic, List.of(1), List.of(1));
        node.write(topic, batch("d"));
        node.reelect(topic, List.of(1), List.of(1));
        return topic;
    }

    /** The error, or else offset, timestamp and epoch. */
    private static String listed(
            HandlerDriver connection, ListOffsetsRequestData request, int version) {
        var result =
                connection
                        .call(request, version, ListOffsetsResponseData.class)
                        .topics()
                        .get(0)
                        .partitions()
                        .get(0);
        if (result.errorCode() != 0) {
            assertThat(result.offset()).isEqualTo(-1);
            return Errors.forCode(result.errorCode()).name();
        }
        return result.offset() + " " + result.timestamp() + " " + result.leaderEpoch();
    }

    @TestFactory
    Stream<DynamicTest> listsOffsetsWithTheEpochOfTheirRecords() {
        Requests topic = withHistory();
        return node.everyVersion(
                ApiKeys.LIST_OFFSETS,
                (connection, version) -> {
                    Function<Integer, String> at =
                            timestamp ->
                                    listed(connection, topic.listOffsets(timestamp, -1), version);
                    String first = version >= 4 ? " 0" : " -1";
                    String none = "-1 -1 -1";
                    String unsupported = "UNSUPPORTED_VERSION";

                    assertThat(at.apply(-1)).isEqualTo(version >= 4 ? "4 -1 3" : "4 -1 -1");
                    assertThat(at.apply(-2)).isEqualTo("0 -1" + first);
                    assertThat(at.apply(1001)).isEqualTo("1 1001" + first);
                    assertThat(at.apply(1003)).isEqualTo(none);
                    assertThat(at.apply(-3)).isEqualTo(version >= 7 ? "2 1002 0" : unsupported);
                    assertThat(at.apply(-4)).isEqualTo(version >= 8 ? "0 -1 0" : unsupported);
                    assertThat(at.apply(-5)).isEqualTo(version >= 9 ? none : unsupported);
                    assertThat(at.apply(-6)).isEqualTo(version >= 11 ? none : unsupported);
                    assertThat(at.apply(-7)).isEqualTo(unsupported);
                });
    }

    @Test
    void listOffsetsFencesEpochsAndRejectsDuplicates() {
        Requests topic = withHistory();
        HandlerDriver connection = node.connect(ApiKeys.LIST_OFFSETS);
        ListOffsetsRequestData twice = topic.listOffsets(-1, -1);
        twice.topics()
                .get(0)
                .partitions()
                .add(twice.topics().get(0).partitions().get(0).duplicate());

        assertThat(listed(connection, topic.listOffsets(-1, 2), 11))
                .isEqualTo("FENCED_LEADER_EPOCH");
        assertThat(listed(connection, topic.listOffsets(-1, 4), 11))
                .isEqualTo("UNKNOWN_LEADER_EPOCH");
        assertThat(listed(connection, twice, 11)).isEqualTo("INVALID_REQUEST");
        node.moveLeader(topic);
        assertThat(listed(connection, topic.listOffsets(-1, -1), 11))
                .isEqualTo("NOT_LEADER_OR_FOLLOWER");
    }

    @Test
    void uncommittedRecordsAreNotListedAndANewLeaderDoesNotGuess() {
        Requests topic = node.topic(1);
        HandlerDriver connection = node.connect(ApiKeys.LIST_OFFSETS);
        node.write(topic, batch("a"));
        node.reelect(topic, List.of(1, 2), List.of(1, 2));
        node.write(topic, batch("b", "c"));

        assertThat(listed(connection, topic.listOffsets(-1, -1), 11)).isEqualTo("1 -1 1");
        assertThat(listed(connection, topic.listOffsets(-3, -1), 11)).isEqualTo("0 1000 0");
        assertThat(listed(connection, topic.listOffsets(1001, -1), 11)).isEqualTo("-1 -1 -1");
        node.reelect(topic, List.of(1, 2), List.of(1, 2));
        assertThat(listed(connection, topic.listOffsets(-1, -1), 5))
                .isEqualTo("OFFSET_NOT_AVAILABLE");
        assertThat(listed(connection, topic.listOffsets(-1, -1), 4))
                .isEqualTo("LEADER_NOT_AVAILABLE");
    }

    private static String endOfEpoch(
            HandlerDriver connection, OffsetForLeaderEpochRequestData request, int version) {
        var result =
                connection
                        .call(request, version, OffsetForLeaderEpochResponseData.class)
                        .topics()
                        .iterator()
                        .next()
                        .partitions()
                        .get(0);
        return Errors.forCode(result.errorCode()).name()
                + " "
                + result.leaderEpoch()
                + " "
                + result.endOffset();
    }

    @TestFactory
    Stream<DynamicTest> tellsWhereEachEpochEnds() {
        Requests topic = withHistory();
        return node.everyVersion(
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                (connection, version) -> {
                    assertThat(
                                    IntStream.rangeClosed(-1, 4)
                                            .mapToObj(epoch ->
                                                    endOfEpoch(
                                                            connection,
                                                            topic.endOfEpoch(epoch, 3),
                                                            version)))
                            .containsExactly(
                                    "NONE -1 -1",
                                    "NONE 0 3",
                                    "NONE 0 3",
                                    "NONE 2 4",
                                    "NONE 3 4",
                                    "NONE -1 -1");
                    assertThat(endOfEpoch(connection, topic.endOfEpoch(0, 2), version))
                            .isEqualTo("FENCED_LEADER_EPOCH -1 -1");
                });
    }

    @Test
    void epochWhoseRecordsAreDeletedEndsAtTheLogStart() {
        Requests topic = withHistory();
        Requests empty = node.topic(1);
        node.reelect(empty, List.of(1), List.of(1));
        node.log(topic).deleteRecords(3);
        HandlerDriver connection = node.connect(ApiKeys.OFFSET_FOR_LEADER_EPOCH);

        assertThat(endOfEpoch(connection, topic.endOfEpoch(0, -1), 4)).isEqualTo("NONE 0 3");
        assertThat(endOfEpoch(connection, empty.endOfEpoch(0, -1), 4)).isEqualTo("NONE 0 0");
    }

    private static String deleted(
            HandlerDriver connection, DeleteRecordsRequestData request, int version) {
        var result =
                connection
                        .call(request, version, DeleteRecordsResponseData.class)
                        .topics()
                        .iterator()
                        .next()
                        .partitions()
                        .find(0);
        return Errors.forCode(result.errorCode()).name() + " " + result.lowWatermark();
    }

    @TestFactory
    Stream<DynamicTest> deletesUpToTheHighWatermark() {
        Requests compacted = node.topic(1, "cleanup.policy", "compact");
        return node.everyVersion(
                ApiKeys.DELETE_RECORDS,
                (connection, version) -> {
                    Requests topic = node.topic(1);
                    node.write(topic, batch("a", "b", "c"));

                    assertThat(deleted(connection, topic.deleteRecords(2), version))
                            .isEqualTo("NONE 2");
                    assertThat(deleted(connection, topic.deleteRecords(1), version))
                            .isEqualTo("NONE 2");
                    assertThat(deleted(connection, topic.deleteRecords(4), version))
                            .isEqualTo("OFFSET_OUT_OF_RANGE -1");
                    assertThat(deleted(connection, topic.deleteRecords(-1), version))
                            .isEqualTo("NONE 3");
                    assertThat(deleted(connection, compacted.deleteRecords(0), version))
                            .isEqualTo("POLICY_VIOLATION -1");
                    assertThat(node.log(topic).logStartOffset()).isEqualTo(3);
                });
    }

    @Test
    void describesProducersOnALeaderAndOnAFollower() {
        Requests topic = node.topic(1);
        node.write(topic, Requests.builder("a", "b").build(CompressionCodec.NONE, 7, (short) 3, 0));
        HandlerDriver connection = node.connect(ApiKeys.DESCRIBE_PRODUCERS);
        Supplier<DescribeProducersResponseData.PartitionResponse> describe =
                () ->
                        connection
                                .call(
                                        topic.describeProducers(),
                                        0,
                                        DescribeProducersResponseData.class)
                                .topics()
                                .get(0)
                                .partitions()
                                .get(0);

        DescribeProducersResponseData.PartitionResponse onLeader = describe.get();
        node.moveLeader(topic);

        assertThat(onLeader.activeProducers())
                .map(one ->
                        one.producerId()
                                + " "
                                + one.producerEpoch()
                                + " "
                                + one.lastSequence()
                                + " "
                                + one.currentTxnStartOffset())
                .containsExactly("7 3 1 -1");
        assertThat(onLeader.activeProducers().get(0).lastTimestamp()).isEqualTo(1001);
        assertThat(describe.get()).isEqualTo(onLeader);
    }
}
