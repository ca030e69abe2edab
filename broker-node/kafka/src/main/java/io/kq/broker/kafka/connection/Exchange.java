package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaConnection;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.SliceRecords;
import io.kq.broker.kafka.codec.EncodedResponse;
import io.kq.broker.kafka.codec.ResponseFormat;
import io.kq.broker.kafka.connection.ApiTable.Route;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestTime;
import io.kq.kafka.shaded.common.message.SaslAuthenticateResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.requests.AbstractRequest;
import io.kq.kafka.shaded.common.requests.AbstractResponse;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Bugs;
import io.kq.runtime.Invariant;
import io.netty.buffer.ByteBufAllocator;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request on its way through its handler. Whatever the handler does, the exchange ends in an
 * {@link Outcome}: a bug costs the client an error, and not the node. Event loop only.
 */
final class Exchange<Q extends ApiMessage> implements KafkaRequest<Q> {

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);

    private final Route<Q> route;
    private final Envelope envelope;
    private final AbstractRequest request;
    private final RequestContext context;
    private final ChannelConnection connection;
    private final RequestTime time;
    private final List<Runnable> cancellations = new ArrayList<>(1);

    private Duration expectedWait = Duration.ZERO;
    private boolean cancelled;
    private @Nullable Outcome outcome;

    /**
     * How a request arrived.
     *
     * @param response null: it was a SASL token without a header, and so is its response
     */
    record Envelope(@Nullable ResponseFormat response, int sizeBytes) {}

    /**
     * What is left to do for a completed request.
     *
     * @param response the reply's body and records; null if nothing is sent
     * @param failure the code that the request was rejected with as a whole
     */
    record Outcome(Reply reply, @Nullable EncodedResponse response, @Nullable ErrorCode failure) {}

    Exchange(
            Route<Q> route,
            Envelope envelope,
            AbstractRequest request,
            RequestContext context,
            ChannelConnection connection) {
        this.route = route;
        this.envelope = envelope;
        this.request = request;
        this.context = context;
        this.connection = connection;
        this.time = RequestThrottle.open(route.api().key(), context);
    }

    /** The client's quota of thread time. The dispatcher charges and closes it. */
    RequestTime time() {
        return time;
    }

    String apiName() {
        return route.api().key().name;
    }

    boolean isPipelined() {
        return route.api().isPipelined();
    }

    /** Whether clients decide how long it takes, and not the node. */
    boolean isLongPoll() {
        ApiKeys key = route.api().key();
        return key == ApiKeys.FETCH || key == ApiKeys.JOIN_GROUP || key == ApiKeys.SYNC_GROUP;
    }

    /**
     * Whether its age says that the node has stalled. Other requests wait for the members of a
     * group, or take as long as the operation that they ask for.
     */
    boolean isMonitored() {
        return switch (route.api().key()) {
            case PRODUCE,
                    FETCH,
                    LIST_OFFSETS,
                    OFFSET_FOR_LEADER_EPOCH,
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    HEARTBEAT,
                    CONSUMER_GROUP_HEARTBEAT,
                    SHARE_GROUP_HEARTBEAT,
                    STREAMS_GROUP_HEARTBEAT,
                    SHARE_FETCH,
                    SHARE_ACKNOWLEDGE,
                    INIT_PRODUCER_ID,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    TXN_OFFSET_COMMIT,
                    END_TXN ->
                    true;
            default -> false;
        };
    }

    Duration expectedWait() {
        return expectedWait;
    }

    @Override
    public void expectWait(Duration wait) {
        expectedWait = wait;
    }

    /** Whether it waits only for a better response, which must not delay the client's others. */
    boolean yieldsToNextRequest() {
        return route.api().key() == ApiKeys.METADATA;
    }

    /** Null until the handler has completed. */
    @Nullable Outcome outcome() {
        return outcome;
    }

    CompletionStage<Reply> start() {
        try {
            return route.handler().handle(this);
        } catch (RuntimeException | LinkageError | AssertionError failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    void cancel() {
        if (!cancelled && outcome == null) {
            cancelled = true;
            List.copyOf(cancellations).forEach(Runnable::run);
        }
    }

    /** Encodes the result of the handler's stage, which is one of the two arguments. */
    Outcome complete(
            @Nullable Reply reply, @Nullable Throwable failure, ByteBufAllocator allocator) {
        Invariant.check(outcome == null, "a request completed twice");
        try {
            outcome =
                    reply == null
                            ? failed(rejection(failure), allocator)
                            : encodedOrFailed(reply, allocator);
        } catch (RuntimeException | LinkageError | OutOfMemoryError bug) {
            Bugs.report("Failed to encode an error " + logFields(), bug);
            Reply disconnect = Reply.none().thenDisconnect(apiName() + " failed");
            outcome = new Outcome(disconnect, null, ErrorCode.INTERNAL);
        }
        return outcome;
    }

    private Outcome encodedOrFailed(Reply reply, ByteBufAllocator allocator) {
        try {
            return encoded(reply, null, allocator);
        } catch (RuntimeException | OutOfMemoryError failure) {
            reply.records().forEach(SliceRecords::close);
            return failed(rejection(failure), allocator);
        }
    }

    private Outcome failed(RejectedException rejection, ByteBufAllocator allocator) {
        return encoded(route.handler().rejected(this, rejection), rejection.code(), allocator);
    }

    private Outcome encoded(
            Reply handled, @Nullable ErrorCode failure, ByteBufAllocator allocator) {
        Reply reply = RequestThrottle.apply(time, handled, route.api().key(), version());
        ApiMessage body = reply.body().orElse(null);
        if (body == null) {
            reply.records().forEach(SliceRecords::close);
            return new Outcome(reply, null, failure);
        }
        ResponseFormat format = envelope.response();
        if (format == null) {
            SaslAuthenticateResponseData sasl = (SaslAuthenticateResponseData) body;
            // A bare token has no room for an error code.
            return sasl.errorCode() == Errors.NONE.code()
                    ? new Outcome(
                            reply,
                            EncodedResponse.ofBareToken(allocator, sasl.authBytes()),
                            failure)
                    : new Outcome(reply.thenDisconnect("authentication failed"), null, failure);
        }
        Invariant.check(body.apiKey() == route.api().key().id, "the response is of another API");
        return new Outcome(reply, format.encode(allocator, body, reply.records()), failure);
    }

    private String logFields() {
        return "api=" + apiName() + " version=" + version();
    }

    private RejectedException rejection(@Nullable Throwable failure) {
        RejectedException known =
                failure == null ? null : ErrorMapping.rejectionIn(failure).orElse(null);
        if (known != null) {
            return known;
        }
        if (failure instanceof UncheckedIOException unreadable) {
            LOG.warn("Failed to read a log for a Kafka response: {}", unreadable.getMessage());
            return new RejectedException(ErrorCode.STORAGE_FAULT, "The log could not be read.");
        }
        String what = "Failed to serve a Kafka request " + logFields();
        if (cancelled) {
            Bugs.reportIfBug(what, failure);
        } else {
            Bugs.report(what, failure);
        }
        return new RejectedException(ErrorCode.INTERNAL, "Internal error; see the broker's log.")
                .indefinite();
    }

    @Override
    public Q body() {
        return route.api().requestType().cast(request.data());
    }

    @Override
    public short version() {
        return request.version();
    }

    @Override
    public short sentVersion() {
        ResponseFormat format = envelope.response();
        return format == null ? version() : format.version();
    }

    @Override
    public int sizeBytes() {
        return envelope.sizeBytes();
    }

    @Override
    public RequestContext context() {
        return context;
    }

    @Override
    public KafkaConnection connection() {
        return connection;
    }

    @Override
    public void onCancel(Runnable action) {
        connection.run(() -> {
            if (!cancelled) {
                cancellations.add(action);
            } else if (outcome == null) {
                action.run();
            }
        });
    }

    @Override
    public Reply errorReply(Errors error, String message) {
        AbstractResponse response = request.getErrorResponse(0, error.exception(message));
        return response == null
                ? Reply.none().thenDisconnect(apiName() + " failed with " + error + ": " + message)
                : Reply.of(response.data());
    }
}
