package io.kq.broker.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.kafka.shaded.common.message.OffsetCommitRequestData;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import io.kq.kafka.shaded.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.requests.AbstractRequest;
import io.kq.runtime.Clock;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class OffsetCommitV1Test {

    private static final int HEADER_BYTES = 10;
    private static final byte[] FRAME =
            HexFormat.of()
                    .parseHex(
                            """
                            0008 0001 00000007 0000
                            000167 00000005 00016d
                            00000001 000174 00000002
                            00000000 000000000000002a ffffffffffffffff 000178
                            00000003 000000000000002b 0000000000000063 ffff
                            """
                                    .replaceAll("\\s", ""));

    private static AbstractRequest decode(byte[] frame) throws MalformedRequestException {
        RequestDecoder decoder =
                new RequestDecoder(Unpooled.wrappedBuffer(frame), 1 << 20, Clock.system());
        RequestDecoder.Header header = decoder.header();
        assertThat(header.version()).isEqualTo((short) 2);
        return decoder.body(ApiKeys.OFFSET_COMMIT, header.version());
    }

    private static OffsetCommitRequestPartition partition(int index, long offset) {
        return new OffsetCommitRequestPartition()
                .setPartitionIndex(index)
                .setCommittedOffset(offset);
    }

    @Test
    void isServedAsVersionTwo() throws MalformedRequestException {
        var partitions =
                List.of(
                        partition(0, 42).setCommittedMetadata("x"),
                        partition(3, 43).setCommittedMetadata(null));
        var topic = new OffsetCommitRequestTopic().setName("t").setPartitions(partitions);

        AbstractRequest request = decode(FRAME);

        assertThat(request.version()).isEqualTo((short) 2);
        assertThat(request.data())
                .isEqualTo(
                        new OffsetCommitRequestData()
                                .setGroupId("g")
                                .setGenerationIdOrMemberEpoch(5)
                                .setMemberId("m")
                                .setTopics(List.of(topic)));
    }

    @Test
    void hasTheResponseOfVersionTwo() throws MalformedRequestException {
        ByteBuf response = Unpooled.buffer();

        new OffsetCommitV1()
                .encode(
                        decode(FRAME).getErrorResponse(new IllegalStateException()).data(),
                        response);

        assertThat(ByteBufUtil.hexDump(response))
                .isEqualTo("00000001 000174 00000002 00000000 ffff 00000003 ffff".replace(" ", ""));
    }

    @Test
    void everyTruncationIsMalformed() {
        for (int length = 0; length < FRAME.length; length++) {
            byte[] truncated = Arrays.copyOf(FRAME, length);
            assertThatThrownBy(() -> decode(truncated))
                    .isInstanceOf(MalformedRequestException.class);
        }
    }

    @Test
    void aDamagedBodyIsMalformedOrCanBeAnswered() {
        for (long seed = 0; seed < 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] damaged = FRAME.clone();
            damaged[random.nextInt(HEADER_BYTES, FRAME.length)] = (byte) random.nextInt();
            try {
                assertThat(decode(damaged).getErrorResponse(new IllegalStateException()).data())
                        .as("seed " + seed)
                        .isNotNull();
            } catch (MalformedRequestException e) {
                assertThat(e).as("seed " + seed).hasMessageContaining("OffsetCommit");
            }
        }
    }
}
