package io.kq.broker.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.kafka.SliceRecords;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.FetchResponseData.FetchableTopicResponse;
import io.kq.kafka.shaded.common.message.FetchResponseData.PartitionData;
import io.kq.kafka.shaded.common.message.ResponseHeaderData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.record.internal.BaseRecords;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.requests.RequestUtils;
import io.kq.log.io.FileRange;
import io.kq.log.slice.LogSlice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.FileRegion;
import io.netty.util.ReferenceCounted;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A response with log slices has the bytes that Kafka writes for the same records in memory. */
class EncodedResponseTest {

    private static final int[] SIZES = {0, 100, 8 << 10, 1_000_000, 50};

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true, true);
    private final byte[] log = new byte[1_100_000];
    private int closedCount;

    @ParameterizedTest
    @CsvSource({
        "4,  file,   true,  2",
        "18, file,   true,  2",
        "18, file,   false, 0",
        "12, memory, true,  0",
        "12, memory, false, 0",
    })
    void slicesAreSentFromWhereTheyAre(
            short version, String place, boolean plaintext, int regions, @TempDir Path directory)
            throws IOException {
        new SplittableRandom(version).nextBytes(log);
        List<SliceRecords> slices = new ArrayList<>();
        List<MemoryRecords> same = new ArrayList<>();
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        int regionCount = 0;
        try (FileChannel file = FileChannel.open(Files.write(directory.resolve("log"), log))) {
            for (int i = 0; i < SIZES.length; i++) {
                ByteBuffer bytes = ByteBuffer.wrap(log, i, SIZES[i]).slice();
                slices.add(
                        new SliceRecords(new Slice(bytes, place.equals("file") ? file : null, i)));
                same.add(MemoryRecords.readableRecords(bytes));
            }
            try (EncodedResponse response =
                    EncodedResponse.of(allocator, 7, version, fetch(slices), slices)) {
                while (response.hasNextPart()) {
                    ReferenceCounted part = response.nextPart(plaintext);
                    assertThat(allocator.metric().usedDirectMemory()).isLessThan(130 << 10);
                    regionCount += part instanceof FileRegion ? 1 : 0;
                    write(part, sent);
                }
                assertThat(closedCount).isZero();
            }
            assertThat(file.isOpen()).isTrue();
        }

        ByteBuffer expected =
                RequestUtils.serialize(
                        new ResponseHeaderData().setCorrelationId(7),
                        ApiKeys.FETCH.responseHeaderVersion(version),
                        fetch(same),
                        version);
        ByteBuffer actual = ByteBuffer.wrap(sent.toByteArray());
        assertThat(actual.getInt()).isEqualTo(expected.remaining());
        assertThat(actual).isEqualTo(expected);
        assertThat(regionCount).isEqualTo(regions);
        assertThat(closedCount).isEqualTo(SIZES.length);
        assertThat(allocator.metric().usedDirectMemory()).isZero();
    }

    private static void write(ReferenceCounted part, ByteArrayOutputStream out) throws IOException {
        if (part instanceof FileRegion region) {
            while (region.transferred() < region.count()) {
                region.transferTo(Channels.newChannel(out), region.transferred());
            }
        } else {
            ByteBuf bytes = (ByteBuf) part;
            bytes.readBytes(out, bytes.readableBytes());
        }
        part.release();
    }

    private static FetchResponseData fetch(List<? extends BaseRecords> partitions) {
        FetchableTopicResponse topic = new FetchableTopicResponse().setTopic("t");
        partitions.forEach(one -> topic.partitions().add(new PartitionData().setRecords(one)));
        return new FetchResponseData().setResponses(List.of(topic));
    }

    private final class Slice implements LogSlice {

        private final ByteBuffer bytes;
        private final @Nullable FileChannel file;
        private final int start;

        Slice(ByteBuffer bytes, @Nullable FileChannel file, int start) {
            this.bytes = bytes;
            this.file = file;
            this.start = start;
        }

        @Override
        public int sizeBytes() {
            return bytes.remaining();
        }

        @Override
        public long baseOffset() {
            return 0;
        }

        @Override
        public long nextOffset() {
            return 1;
        }

        @Override
        public boolean isHot() {
            return true;
        }

        @Override
        public void read(int position, ByteBuffer target) {
            target.put(bytes.slice(position, target.remaining()));
        }

        @Override
        public void verify() {}

        @Override
        public @Nullable ByteBuffer inPlace(int position, int count) {
            return file == null ? bytes.slice(position, count) : null;
        }

        @Override
        public @Nullable FileRange inFile(int position, int count) {
            return file == null ? null : new FileRange(file, (long) start + position, count);
        }

        @Override
        public void close() {
            closedCount++;
        }
    }
}
