package io.kq.broker.rpc.server;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.kq.protocol.MessageLimits;
import io.kq.protocol.rpc.LogMethods;
import io.kq.protocol.rpc.RequestSizeLimit;
import io.kq.protocol.rpc.netty.OpenConnections;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a call's request while it arrives, if it outgrows its method's limit or the node's memory.
 * gRPC's own limit is one for a whole server, and has to admit the largest batch.
 *
 * <p>A tracer is the only part of gRPC's API that sees an incomplete message. The deframer treats
 * what it throws like its own size error: it frees the message and sends the status to the client.
 * Event loop only.
 */
final class MessageGuard extends ServerStreamTracer {

    private static final Logger LOG = LoggerFactory.getLogger(MessageGuard.class);

    private static final String PRODUCE = LogMethods.PRODUCE_SERVER.getFullMethodName();

    private final boolean carriesBatches;
    private final Function<Attributes, Optional<IncomingMessages.Stream>> accounts;

    /** Empty on the node port, and until the call starts, before which gRPC reads no message. */
    private Optional<IncomingMessages.Stream> account = Optional.empty();

    private long messageBytes;

    private MessageGuard(
            String method, Function<Attributes, Optional<IncomingMessages.Stream>> accounts) {
        this.carriesBatches = method.equals(PRODUCE);
        this.accounts = accounts;
    }

    /** For the node port, whose large messages have passed another node's client port. */
    static Factory forNodes() {
        return factory(transport -> Optional.empty());
    }

    /** For a client listener whose connections are in {@code open}. */
    static Factory forClients(IncomingMessages budget, OpenConnections open) {
        return factory(transport -> Optional.of(budget.open(ClientSocket.of(transport, open))));
    }

    private static Factory factory(
            Function<Attributes, Optional<IncomingMessages.Stream>> accounts) {
        return new Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new MessageGuard(method, accounts);
            }
        };
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
        account = accounts.apply(call.getAttributes());
    }

    @Override
    public void inboundWireSize(long bytes) {
        messageBytes += bytes;
        if (!carriesBatches && messageBytes > MessageLimits.MESSAGE_BYTES_MAX) {
            throw RequestSizeLimit.exceeded();
        }
        if (account.isPresent() && !account.get().tryGrow(messageBytes)) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("the node is receiving too many large messages; retry later")
                    .asRuntimeException();
        }
    }

    @Override
    public void inboundMessageRead(int sequence, long wireBytes, long uncompressedBytes) {
        messageBytes = 0;
        account.ifPresent(IncomingMessages.Stream::release);
    }

    @Override
    public void streamClosed(Status status) {
        account.ifPresent(IncomingMessages.Stream::release);
    }

    private record ClientSocket(
            @Nullable SocketAddress local, @Nullable SocketAddress remote, OpenConnections open)
            implements IncomingMessages.Connection {

        static ClientSocket of(Attributes transport, OpenConnections open) {
            return new ClientSocket(
                    transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                    transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                    open);
        }

        @Override
        public void close() {
            LOG.warn(
                    "Closing a gRPC connection whose stalled messages hold memory that other"
                            + " clients need address={}",
                    remote);
            open.close(local, remote);
        }
    }
}
