package io.kq.broker.kafka.share;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ClientSoftware;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.kafka.log.LeaderHints;
import io.kq.broker.request.log.LogOperations;
import io.kq.broker.request.share.ShareFetchLimits;
import io.kq.broker.request.share.ShareFetchResult;
import io.kq.broker.request.share.ShareRequests;
import io.kq.broker.request.share.ShareSession;
import io.kq.kafka.shaded.common.message.ShareFetchRequestData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * ShareFetch. The fetch runs while the request's acknowledgements are being stored, and the
 * response waits for both.
 */
final class ShareFetchHandler implements ApiHandler<ShareFetchRequestData> {

    /** Of one response, unless its first batch is larger. */
    private static final int RESPONSE_BYTES_MAX = 16 << 20;

    private static final int WAIT_MILLIS_MAX = 300_000;
    private static final byte BATCH_OPTIMIZED = 0;
    private static final byte RECORD_LIMIT = 1;

    private final ShareRequests shares;

    ShareFetchHandler(ShareRequests shares) {
        this.shares = shares;
    }

    @Override
    public ServedApi<ShareFetchRequestData> api() {
        return ServedApi.of(
                ApiKeys.SHARE_FETCH, ShareFetchRequestData.class, 1, 2, ErrorMapping.PARTITION);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<ShareFetchRequestData> request) {
        ShareFetchRequestData body = request.body();
        MemberRequest member =
                new MemberRequest(
                        shares, request, body.groupId(), body.memberId(), body.isRenewAck());
        ShareFetchLimits limits = limits(body, ClientSoftware.of(request.connection()));
        request.expectWait(limits.waitMax());
        List<TopicIdPartition> named = named(body, member);
        List<TopicIdPartition> forgotten = forgotten(body);
        ShareSession session = null;
        List<TopicIdPartition> partitions;
        try {
            int epoch = body.shareSessionEpoch();
            MemberRequest.Step step =
                    epoch == MemberRequest.OPEN ? member.open() : member.advance(epoch);
            session = step.session();
            if (session == null) {
                return request.errorReply(step.error(), step.error().message()).now();
            }
            ConnectionSessions.of(request).add(session);
            if (ClientSoftware.of(request.connection()).isJava()) {
                session.repeatInheritedRecords();
            }
            // A client names a partition that it gives up once more, with its last
            // acknowledgements.
            session.update(named, List.of());
            partitions = session.update(List.of(), forgotten);
        } catch (RejectedException rejection) {
            if (rejection.code() != ErrorCode.SHARE_SESSION_LIMIT_REACHED) {
                throw rejection;
            }
            if (session != null) {
                session.close();
            }
            return delayed(request, rejected(request, rejection), limits.waitMax());
        }
        CompletableFuture<Map<TopicIdPartition, RejectedException>> stored = member.acknowledge();
        CompletableFuture<ShareFetchResult> fetch =
                session.fetch(request.context(), partitions, limits);
        if (body.shareSessionEpoch() == MemberRequest.CLOSE) {
            session.close();
        }
        return reply(request, named, fetch, stored);
    }

    private CompletableFuture<Reply> reply(
            KafkaRequest<?> request,
            List<TopicIdPartition> named,
            CompletableFuture<ShareFetchResult> fetch,
            CompletableFuture<Map<TopicIdPartition, RejectedException>> stored) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        var _ =
                fetch.thenAcceptBoth(
                                stored,
                                (fetched, errors) -> {
                                    LeaderHints hints =
                                            new LeaderHints(
                                                    shares.image(),
                                                    request.connection().listenerName());
                                    if (!reply.complete(
                                            new ShareFetchResponse(hints, named)
                                                    .finish(fetched, errors))) {
                                        fetched.giveBack();
                                    }
                                })
                        .exceptionally(failure -> {
                            reply.completeExceptionally(failure);
                            return null;
                        });
        if (!reply.isDone()) {
            request.onCancel(() -> {
                reply.complete(Reply.none());
                fetch.cancel(false);
            });
        }
        return reply;
    }

    /** Kafka's clients repeat the request at once. */
    private static CompletableFuture<Reply> delayed(
            KafkaRequest<?> request, Reply error, Duration delay) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Future<?> timer =
                request.connection()
                        .eventLoop()
                        .schedule(
                                () -> reply.complete(error), delay.toNanos(), TimeUnit.NANOSECONDS);
        request.onCancel(() -> {
            timer.cancel(false);
            reply.complete(error);
        });
        return reply;
    }

    private static List<TopicIdPartition> named(ShareFetchRequestData body, MemberRequest member) {
        for (var topic : body.topics()) {
            for (var partition : topic.partitions()) {
                TopicIdPartition id = member.name(topic.topicId(), partition.partitionIndex());
                for (var batch : partition.acknowledgementBatches()) {
                    member.add(
                            id, batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes());
                }
            }
        }
        return member.named();
    }

    private static List<TopicIdPartition> forgotten(ShareFetchRequestData body) {
        List<TopicIdPartition> forgotten = new ArrayList<>();
        for (var topic : body.forgottenTopicsData()) {
            LogOperations.requireFewPartitions(forgotten.size() + topic.partitions().size());
            topic.partitions()
                    .forEach(index -> forgotten.add(ShareFields.partition(topic.topicId(), index)));
        }
        return forgotten;
    }

    private static ShareFetchLimits limits(ShareFetchRequestData body, ClientSoftware client) {
        byte mode = body.shareAcquireMode();
        if (mode != BATCH_OPTIMIZED && mode != RECORD_LIMIT) {
            throw invalid("The acquire mode must be 0 or 1, not " + mode + ".");
        }
        if (body.isRenewAck()
                && (body.maxRecords() | body.maxBytes() | body.minBytes() | body.maxWaitMs())
                        != 0) {
            throw invalid(
                    "With IsRenewAck, MaxRecords, MaxBytes, MinBytes and MaxWaitMs must be 0.");
        }
        return new ShareFetchLimits(
                body.shareSessionEpoch() == MemberRequest.CLOSE ? 0 : body.maxRecords(),
                mode == RECORD_LIMIT,
                body.minBytes(),
                Math.min(body.maxBytes(), RESPONSE_BYTES_MAX),
                Duration.ofMillis(Math.max(0, Math.min(body.maxWaitMs(), WAIT_MILLIS_MAX))),
                true,
                client.isJava() && mode == BATCH_OPTIMIZED);
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message);
    }
}
