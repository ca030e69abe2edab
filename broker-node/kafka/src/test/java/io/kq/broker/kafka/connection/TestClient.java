package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.testing.Frames;
import io.kq.kafka.shaded.common.message.ProduceRequestData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.PartitionProduceData;
import io.kq.kafka.shaded.common.message.ProduceRequestData.TopicProduceData;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The client's end of a connection to a {@link TestServer}. */
final class TestClient {

    static final int PRODUCE_VERSION = 9;

    private final EmbeddedChannel channel;
    private final ByteBuf received = Unpooled.buffer();
    private boolean reads = true;
    private int nextCorrelationId;

    TestClient(ByteBufAllocator allocator) {
        channel =
                new EmbeddedChannel(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void flush(ChannelHandlerContext ctx) {
                                if (reads) {
                                    ctx.flush();
                                }
                            }
                        });
        channel.config().setAllocator(allocator);
        channel.freezeTime();
    }

    /** A Produce request whose records are these bytes. */
    static ProduceRequestData produce(int acks, byte[] records) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) acks);
        PartitionProduceData partition =
                new PartitionProduceData()
                        .setRecords(MemoryRecords.readableRecords(ByteBuffer.wrap(records)));
        request.topicData()
                .add(new TopicProduceData().setName("t").setPartitionData(List.of(partition)));
        return request;
    }

    EmbeddedChannel channel() {
        return channel;
    }

    /** Correlation ids count from 0. */
    void send(ApiMessage request, int version) {
        sendBytes(Frames.request(request, version, nextCorrelationId++, "test"));
    }

    void sendProduce(int recordBytes) {
        send(produce(-1, new byte[recordBytes]), PRODUCE_VERSION);
    }

    /** As one read of the socket. Lost if the connection is closed. */
    void sendBytes(byte[] bytes) {
        if (channel.isOpen()) {
            channel.writeInbound(channel.alloc().directBuffer(bytes.length).writeBytes(bytes));
        }
    }

    /** The responses since the last call, without their prefixes. */
    List<byte[]> frames() {
        channel.runPendingTasks();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            received.writeBytes(part);
            part.release();
        }
        List<byte[]> frames = new ArrayList<>();
        while (received.readableBytes() >= Integer.BYTES
                && received.readableBytes() - Integer.BYTES
                        >= received.getInt(received.readerIndex())) {
            byte[] frame = new byte[received.readInt()];
            received.readBytes(frame);
            frames.add(frame);
        }
        return frames;
    }

    List<Integer> correlationIds() {
        return frames().stream().map(frame -> ByteBuffer.wrap(frame).getInt()).toList();
    }

    /** Whether the socket takes what the node writes. */
    void reads(boolean value) {
        reads = value;
        channel.flush();
    }

    boolean isOpen() {
        channel.runPendingTasks();
        return channel.isOpen();
    }

    /** Whether the node would read more bytes. */
    boolean isRead() {
        return channel.config().isAutoRead();
    }

    void advance(Duration time) {
        channel.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
    }

    void close() {
        // Not channel.close(), which also cancels the timers of the embedded event loop.
        var _ = channel.pipeline().close();
        channel.runPendingTasks();
        channel.releaseOutbound();
    }
}
