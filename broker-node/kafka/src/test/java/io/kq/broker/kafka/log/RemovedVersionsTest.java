package io.kq.broker.kafka.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.codec.MalformedRequestException;
import io.kq.broker.kafka.testing.HandlerDriver;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.Record;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ListOffsets v0 and Fetch v0 to v3, from the client's bytes to the log and back. */
class RemovedVersionsTest {

    private static final int HEADER_BYTES = 10;
    private static final int CORRELATION_ID = 7;

    @TempDir private static Path directory;

    private static LogNode node;

    /** The offsets topic's records as {@code offset key value}. Their timestamps start at 1000. */
    private static List<String> written;

    @BeforeAll
    static void start() {
        node = LogNode.onDisk(directory);
        // An ordinary topic of the name, so that the test can write it.
        Requests topic = node.topic(OffsetsTopic.NAME, 1);
        written = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(1);
        for (int batches = 0; batches < 10; batches++) {
            RecordBatchBuilder batch = new RecordBatchBuilder(256);
            for (int left = random.nextInt(1, 6); left > 0; left--) {
                int offset = written.size();
                String key = "k".repeat(random.nextInt(40));
                String value = offset % 4 == 3 ? null : "v".repeat(random.nextInt(400));
                batch.append(
                        1000 + offset,
                        key.getBytes(UTF_8),
                        value == null ? null : value.getBytes(UTF_8));
                written.add(offset + " " + key + " " + value);
            }
            node.write(topic, batch.build(CompressionCodec.NONE));
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static ByteBuf request(ApiKeys api, int version) {
        return Unpooled.buffer()
                .writeShort(api.id)
                .writeShort(version)
                .writeInt(CORRELATION_ID)
                .writeShort(0)
                .writeInt(-1);
    }

    private static ByteBuf oneTopic(ByteBuf request, String topic, int partitionCount) {
        return request.writeInt(1)
                .writeShort(topic.length())
                .writeBytes(topic.getBytes(UTF_8))
                .writeInt(partitionCount);
    }

    /** Returns the number of partitions that follow. */
    private static int skipTopic(ByteBuf response) {
        assertThat(response.readInt()).isEqualTo(1);
        assertThat(response.readCharSequence(response.readShort(), UTF_8).toString())
                .isEqualTo(OffsetsTopic.NAME);
        return response.readInt();
    }

    private static ByteBuf listOffsets(int partition, int offsetsMax, long... timestamps) {
        ByteBuf request =
                oneTopic(request(ApiKeys.LIST_OFFSETS, 0), OffsetsTopic.NAME, timestamps.length);
        for (long timestamp : timestamps) {
            request.writeInt(partition).writeLong(timestamp).writeInt(offsetsMax);
        }
        return request;
    }

    /** Each result as its error and its offsets. */
    private static List<String> listed(ByteBuf request) throws MalformedRequestException {
        ByteBuf response = node.connect(ApiKeys.LIST_OFFSETS).call(request);
        assertThat(response.readInt()).isEqualTo(CORRELATION_ID);
        List<String> results = new ArrayList<>();
        for (int left = skipTopic(response); left > 0; left--) {
            Errors error = Errors.forCode(response.skipBytes(Integer.BYTES).readShort());
            List<Long> offsets = new ArrayList<>();
            for (int count = response.readInt(); count > 0; count--) {
                offsets.add(response.readLong());
            }
            results.add(error + " " + offsets);
        }
        assertThat(response.readableBytes()).isZero();
        return results;
    }

    private static ByteBuf fetch(int version, String topic, long offset) {
        ByteBuf request = request(ApiKeys.FETCH, version).writeInt(0).writeInt(1);
        if (version == 3) {
            request.writeInt(100 << 20);
        }
        return oneTopic(request, topic, 1).writeInt(0).writeLong(offset).writeInt(1 << 20);
    }

    /** The response from its partition's error code on. */
    private static ByteBuf fetched(int version, long offset) throws MalformedRequestException {
        ByteBuf response =
                node.connect(ApiKeys.FETCH).call(fetch(version, OffsetsTopic.NAME, offset));
        assertThat(response.readInt()).isEqualTo(CORRELATION_ID);
        if (version >= 1) {
            assertThat(response.readInt()).as("throttle").isZero();
        }
        assertThat(skipTopic(response)).isEqualTo(1);
        assertThat(response.readInt()).as("partition").isZero();
        return response;
    }

    @Test
    void listOffsetsAnswersEachLookupOfAPartitionAndEndsASearchAtTheEnd()
            throws MalformedRequestException {
        String end = "NONE [" + written.size() + "]";

        assertThat(listed(listOffsets(0, 1, -1, -2, 0, 1003, 9000)))
                .containsExactly(end, "NONE [0]", "NONE [0]", "NONE [3]", end);
    }

    @Test
    void listOffsetsListsNothingWithAnErrorOrAMaximumOfZero() throws MalformedRequestException {
        assertThat(listed(listOffsets(0, 0, -1))).containsExactly("NONE []");
        assertThat(listed(listOffsets(0, 1, -3))).containsExactly("UNSUPPORTED_VERSION []");
        assertThat(listed(listOffsets(9, 1, -1, 1000)))
                .containsExactly("UNKNOWN_TOPIC_OR_PARTITION []", "UNKNOWN_TOPIC_OR_PARTITION []");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void fetchReturnsMessagesThatKafkaReads(int version) throws MalformedRequestException {
        ByteBuf response = fetched(version, 0);

        assertThat(response.readShort()).isZero();
        assertThat(response.readLong()).isEqualTo(written.size());
        assertThat(response.readInt()).isEqualTo(response.readableBytes());
        List<String> read = new ArrayList<>();
        for (Record record :
                MemoryRecords.readableRecords(response.nioBuffer().slice()).records()) {
            record.ensureValid();
            assertThat(record.hasMagic((byte) (version >= 2 ? 1 : 0))).isTrue();
            assertThat(record.timestamp()).isEqualTo(version >= 2 ? 1000 + record.offset() : -1);
            ByteBuffer value = record.value();
            read.add(
                    record.offset()
                            + " "
                            + UTF_8.decode(record.key())
                            + " "
                            + (value == null ? null : UTF_8.decode(value)));
        }
        assertThat(read).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void fetchReportsErrorsAndRefusesOtherTopics(int version) throws MalformedRequestException {
        ByteBuf response = fetched(version, 9000);

        assertThat(Errors.forCode(response.readShort())).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(response.skipBytes(Long.BYTES).readInt()).isZero();
        assertThat(response.readableBytes()).isZero();
        assertThatThrownBy(() -> node.connect(ApiKeys.FETCH).call(fetch(version, "orders", 0)))
                .hasMessageEndingWith(
                        "Fetch v"
                                + version
                                + ": topics other than __consumer_offsets need v4 or newer");
    }

    @Test
    void aTruncatedRequestIsMalformedAndADamagedOneMayBeAnswered() {
        HandlerDriver fetches = node.connect(ApiKeys.FETCH);
        HandlerDriver lookups = node.connect(ApiKeys.LIST_OFFSETS);
        for (long seed = 0; seed < 1_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            boolean isFetch = random.nextBoolean();
            HandlerDriver connection = isFetch ? fetches : lookups;
            ByteBuf request =
                    isFetch
                            ? fetch(random.nextInt(4), OffsetsTopic.NAME, 0)
                            : listOffsets(0, 1, -1, 1003);
            // Fetch's wait follows the replica id, and must stay 0.
            int position = random.nextInt(HEADER_BYTES + (isFetch ? 8 : 0), request.writerIndex());

            assertThatThrownBy(() -> connection.call(request.slice(0, position)), "seed " + seed)
                    .isInstanceOf(MalformedRequestException.class);
            try {
                assertThat(connection.call(request.setByte(position, random.nextInt())).readInt())
                        .as("seed " + seed)
                        .isEqualTo(CORRELATION_ID);
            } catch (MalformedRequestException e) {
                assertThat(e)
                        .as("seed " + seed)
                        .hasMessageContaining(isFetch ? "Fetch v" : "ListOffsets v0");
            }
        }
    }
}
