package io.kq.broker.kafka.log;

import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.fetch.PollLimits;
import io.kq.broker.fetch.ReadAhead;
import io.kq.broker.fetch.SliceRead;
import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaConnection;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.partition.Isolation;
import io.kq.broker.request.log.FetchPartition;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.log.PartitionRef;
import io.kq.broker.request.log.SliceConsumer;
import io.kq.broker.request.log.SliceFetch;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Fetch, for consumers: kq's followers replicate over gRPC, so a replica id has no effect. */
final class FetchHandler implements ApiHandler<FetchRequestData> {

    /** Of one response, unless its first batch is larger. Bounds the time until its first byte. */
    private static final int RESPONSE_BYTES_MAX = 16 << 20;

    private static final int WAIT_MILLIS_MAX = 300_000;

    /** From this version on, Kafka serves a fetch at any replica (KIP-392). */
    private static final int FOLLOWER_VERSION_MIN = 11;

    private static final int KAFKA_GO_VERSION = 10;

    private final LogOperations operations;
    private final StoreBudget sessions;

    FetchHandler(LogOperations operations, StoreBudget sessions) {
        this.operations = operations;
        this.sessions = sessions;
    }

    @Override
    public ServedApi<FetchRequestData> api() {
        return ServedApi.of(ApiKeys.FETCH, FetchRequestData.class, 4, 18, ErrorMapping.PARTITION);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<FetchRequestData> request) {
        Isolation isolation = Partitions.isolation(request.body().isolationLevel());
        KafkaConnection connection = request.connection();
        FetchSession.Plan plan =
                connection
                        .state(FetchSession.class, () -> new FetchSession(sessions))
                        .plan(request.body(), request.version());
        if (plan.error() != Errors.NONE) {
            return Reply.of(new FetchResponseData().setErrorCode(plan.error().code())).now();
        }
        List<FetchPartition> partitions = plan.partitions().partitions();
        ReadAhead ahead =
                connection.state(
                        ReadAhead.class, () -> operations.readAhead(connection.eventLoop()));
        PollLimits limits = limits(request.body(), request.version(), connection);
        request.expectWait(limits.waitMax());
        SliceFetch fetch =
                operations.fetch(
                        request.context(),
                        partitions,
                        new SliceConsumer(
                                isolation,
                                request.body().rackId(),
                                connection.listenerName(),
                                request.version() >= FOLLOWER_VERSION_MIN),
                        limits,
                        connection.eventLoop(),
                        ahead);
        CompletableFuture<Reply> reply =
                fetch.start().thenApply(result -> reply(request, plan, partitions, result));
        if (!reply.isDone()) {
            request.onCancel(fetch::cancel);
        }
        return reply;
    }

    private static PollLimits limits(
            FetchRequestData request, short version, KafkaConnection connection) {
        int bytesMax = Math.max(0, Math.min(request.maxBytes(), RESPONSE_BYTES_MAX));
        // Older versions get converted records with new CRCs, which would hide damage.
        boolean sentAsStored = version >= FetchRequestData.LOWEST_SUPPORTED_VERSION;
        return new PollLimits(
                Math.min(request.minBytes(), bytesMax),
                bytesMax,
                Duration.ofMillis(Math.min(request.maxWaitMs(), WAIT_MILLIS_MAX)),
                sentAsStored && connection.tlsSession().isEmpty());
    }

    /**
     * kafka-go starts again at offset 1 after a response that has only an empty batch. Clients that
     * need that batch, so that their position reaches the log's end, use a session or another
     * version.
     */
    private static boolean mayBeKafkaGo(KafkaRequest<FetchRequestData> request) {
        return request.version() == KAFKA_GO_VERSION && request.body().sessionEpoch() < 0;
    }

    private Reply reply(
            KafkaRequest<FetchRequestData> request,
            FetchSession.Plan plan,
            List<FetchPartition> partitions,
            SliceFetch.Result result) {
        FetchResponse response =
                new FetchResponse(
                        request.version(),
                        Partitions.isolation(request.body().isolationLevel()),
                        operations.image(),
                        operations::storesZstd,
                        request.connection().listenerName());
        for (int i = 0; i < partitions.size(); i++) {
            PartitionRef partition = partitions.get(i).partition();
            SliceRead read = result.reads().get(i);
            if (read.isEmptyBatch() && mayBeKafkaGo(request)) {
                read = read.endingAt(partitions.get(i).offset());
            }
            if (plan.partitions().report(partition, read) || !plan.incremental()) {
                response.add(partition, read);
            } else {
                read.slice().close();
            }
        }
        return response.finish(plan.sessionId(), result.throttle());
    }
}
