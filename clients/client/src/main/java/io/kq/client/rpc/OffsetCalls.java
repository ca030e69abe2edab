package io.kq.client.rpc;

import io.kq.client.fetch.OffsetLookup;
import io.kq.client.metadata.OffsetQuery;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Backoff;
import io.kq.v1.IsolationLevel;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.ListOffsetsResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetAnswer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Asks for offsets. A partition whose leader is on the move is asked for again, until the request
 * timeout. Any thread.
 */
public final class OffsetCalls implements OffsetLookup {

    /** So often is asked again after what does not exist, within a tenth of a second or two. */
    private static final int UNKNOWN_ROUNDS = 3;

    private final UnaryCalls calls;
    private final IsolationLevel isolation;
    private final boolean skipsMarkers;
    private final boolean allowsStale;

    public OffsetCalls(UnaryCalls calls) {
        this(calls, IsolationLevel.ISOLATION_LEVEL_UNSPECIFIED, false, false);
    }

    private OffsetCalls(
            UnaryCalls calls, IsolationLevel isolation, boolean skipsMarkers, boolean allowsStale) {
        this.calls = calls;
        this.isolation = isolation;
        this.skipsMarkers = skipsMarkers;
        this.allowsStale = allowsStale;
    }

    /** The same calls, for which a partition ends at its last stable offset. */
    public OffsetCalls readCommitted() {
        return new OffsetCalls(
                calls, IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED, skipsMarkers, allowsStale);
    }

    /** The same calls, for which a partition ends before its trailing transaction markers. */
    public OffsetCalls withoutTrailingMarkers() {
        return new OffsetCalls(calls, isolation, true, allowsStale);
    }

    /** The same calls, which a surviving replica may answer while there is no metadata quorum. */
    public OffsetCalls allowingStale() {
        return new OffsetCalls(calls, isolation, skipsMarkers, true);
    }

    @Override
    public CompletableFuture<Void> find(List<OffsetQuery> queries, Answers answers) {
        Search search = new Search(calls.nanoTime() + calls.timeout().toNanos(), answers);
        search.ask(queries);
        return calls.loop().awaited(search.result);
    }

    /** One question until all its parts are answered. Steps follow each other. */
    private final class Search {

        private final CompletableFuture<Void> result = new CompletableFuture<>();
        private final long deadlineNanos;
        private final Answers answers;
        private int rounds;

        Search(long deadlineNanos, Answers answers) {
            this.deadlineNanos = deadlineNanos;
            this.answers = answers;
        }

        private void ask(List<OffsetQuery> queries) {
            if (queries.isEmpty()) {
                result.complete(null);
                return;
            }
            ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder();
            queries.forEach(query ->
                    request.addQueries(
                            AdminMapping.toProto(query).toBuilder()
                                    .setIsolation(isolation)
                                    .setAllowStale(allowsStale)
                                    .setSkipTrailingMarkers(skipsMarkers)));
            var unused =
                    calls.call(LogServiceGrpc.getListOffsetsMethod(), request.build())
                            .whenComplete((response, failure) -> {
                                if (failure == null) {
                                    answered(queries, response);
                                } else {
                                    result.completeExceptionally(failure);
                                }
                            });
        }

        private void answered(List<OffsetQuery> queries, ListOffsetsResponse response) {
            Set<TopicPartition> found = new HashSet<>();
            RejectedException refusal =
                    new RejectedException(ErrorCode.NOT_READY, "the response is incomplete");
            for (OffsetAnswer answer : response.getAnswersList()) {
                TopicPartition partition =
                        new TopicPartition(answer.getTopic(), answer.getPartition());
                if (answer.hasError()) {
                    refusal =
                            RejectionCodec.fromProto(answer.getError())
                                    .with("partition", partition.toString());
                    if (!refusal.code().isRetriable() && !mayBeBehind(refusal)) {
                        result.completeExceptionally(refusal);
                        return;
                    }
                } else {
                    answers.onOffset(partition, answer.getOffset());
                    found.add(partition);
                }
            }
            List<OffsetQuery> again =
                    queries.stream().filter(query -> !found.contains(query.partition())).toList();
            long pauseNanos = Backoff.REQUEST.delay(rounds++).toNanos();
            if (again.isEmpty()) {
                result.complete(null);
            } else if (calls.nanoTime() + pauseNanos - deadlineNanos >= 0) {
                result.completeExceptionally(refusal);
            } else {
                calls.loop().schedule(Duration.ofNanos(pauseNanos), () -> ask(again));
            }
        }

        /** A node hears of a new topic some milliseconds after others. */
        private boolean mayBeBehind(RejectedException refusal) {
            return rounds < UNKNOWN_ROUNDS && refusal.code().isUnknownPartition();
        }
    }
}
