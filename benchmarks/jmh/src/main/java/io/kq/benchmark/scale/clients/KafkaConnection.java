package io.kq.benchmark.scale.clients;

import io.kq.kafka.shaded.common.message.RequestHeaderData;
import io.kq.kafka.shaded.common.message.ResponseHeaderData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.ByteBufferAccessor;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.requests.RequestUtils;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** A plaintext connection that speaks the Kafka protocol. Any thread. */
final class KafkaConnection {

    private static final int FRAME_BYTES_MAX = 16 << 20;

    private final Channel channel;

    /** Responses arrive in the order of their requests. Event loop only. */
    private final Queue<CompletableFuture<ByteBuffer>> pending = new ArrayDeque<>();

    private KafkaConnection(Channel channel) {
        this.channel = channel;
        channel.pipeline().addLast(new Responses());
    }

    static CompletableFuture<KafkaConnection> open(Bootstrap bootstrap) {
        ChannelFuture connecting = bootstrap.handler(new Framing()).connect();
        CompletableFuture<KafkaConnection> opened = new CompletableFuture<>();
        var _ =
                connecting.addListener(done -> {
                    if (done.isSuccess()) {
                        opened.complete(new KafkaConnection(connecting.channel()));
                    } else {
                        opened.completeExceptionally(done.cause());
                    }
                });
        return opened;
    }

    /** Throws unless {@code errorCode} means success. */
    static void check(short errorCode) {
        Errors.forCode(errorCode).maybeThrow();
    }

    /** Sends {@code request}, and completes with {@code response} once that is filled. */
    <R extends ApiMessage> CompletableFuture<R> call(ApiMessage request, int version, R response) {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        short apiVersion = (short) version;
        RequestHeaderData header =
                new RequestHeaderData()
                        .setRequestApiKey(api.id)
                        .setRequestApiVersion(apiVersion)
                        .setClientId("scale");
        ByteBuffer frame =
                RequestUtils.serialize(
                        header, api.requestHeaderVersion(apiVersion), request, apiVersion);
        CompletableFuture<ByteBuffer> received = new CompletableFuture<>();
        channel.eventLoop().execute(() -> send(frame, received));
        return received.thenApply(bytes -> {
            ByteBufferAccessor input = new ByteBufferAccessor(bytes);
            new ResponseHeaderData().read(input, api.responseHeaderVersion(apiVersion));
            response.read(input, apiVersion);
            return response;
        });
    }

    void close() {
        var _ = channel.close();
    }

    private void send(ByteBuffer frame, CompletableFuture<ByteBuffer> received) {
        pending.add(received);
        var _ =
                channel.writeAndFlush(Unpooled.wrappedBuffer(frame))
                        .addListener(written -> {
                            if (!written.isSuccess()) {
                                received.completeExceptionally(written.cause());
                            }
                        });
    }

    private static final class Framing extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel channel) {
            channel.pipeline()
                    .addLast(
                            new LengthFieldBasedFrameDecoder(
                                    FRAME_BYTES_MAX, 0, Integer.BYTES, 0, Integer.BYTES),
                            new LengthFieldPrepender(Integer.BYTES));
        }
    }

    private final class Responses extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            pending.remove().complete(ByteBuffer.wrap(ByteBufUtil.getBytes(frame)));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            exceptionCaught(context, new IOException("the node closed the connection"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            pending.forEach(response -> response.completeExceptionally(cause));
        }
    }
}
