package io.kq.broker.history.rpc;

import io.kq.broker.history.ClusterHistory;
import io.kq.broker.history.Span;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.HistoryServiceGrpc;
import io.kq.internal.v1.ReadHistoryRequest;
import io.kq.internal.v1.ReadHistoryResponse;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.VoterSet.Voter;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the cluster's history by way of any node: of its own memory if that goes back far enough,
 * else of the voters' too. Any thread; never blocks.
 *
 * @param history of this node; empty while it is no voter
 */
public record HistoryReader(
        int nodeId,
        ClusterHistory history,
        MetadataSource metadata,
        NodeChannels channels,
        Clock clock) {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Never fails: who does not answer remembers nothing. */
    public CompletableFuture<ReadHistoryResponse> read(ReadHistoryRequest request) {
        MetadataImage image = metadata.image();
        ReadHistoryResponse own = HistoryCodec.answer(history, request);
        if (image.voters().of(nodeId).isPresent() && suffices(own, request)) {
            return CompletableFuture.completedFuture(own);
        }
        List<CompletableFuture<ReadHistoryResponse>> answers = new ArrayList<>();
        if (image.voters().of(nodeId).isPresent()) {
            answers.add(CompletableFuture.completedFuture(own));
        }
        image.voters().voters().stream()
                .map(Voter::nodeId)
                .filter(voter -> voter != nodeId && image.isUp(voter))
                .forEach(voter -> answers.add(ask(voter, request)));
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(all ->
                        Memories.merged(answers.stream().map(CompletableFuture::join).toList()));
    }

    /** Whether nobody can know more: it remembers all that is asked for, or all that there was. */
    private boolean suffices(ReadHistoryResponse own, ReadHistoryRequest request) {
        if (own.getSinceMs() == 0) {
            return false;
        }
        long asked =
                switch (request.getScope()) {
                    case HISTORY_SCOPE_TOPICS_NOW, HISTORY_SCOPE_GROUPS_NOW -> clock.epochMillis();
                    default -> {
                        Span span = request.getDay() ? Span.DAY : Span.HOUR;
                        long reach = clock.epochMillis() - span.reachMillis();
                        yield Math.max(reach, request.getAfterMs());
                    }
                };
        return own.getSinceMs() <= asked + Span.HOUR.stepMillis();
    }

    private CompletableFuture<ReadHistoryResponse> ask(int voter, ReadHistoryRequest request) {
        return channels.toNode(voter)
                .map(channel ->
                        UnaryCall.ask(
                                        channel,
                                        HistoryServiceGrpc.getReadHistoryMethod(),
                                        request,
                                        TIMEOUT)
                                .exceptionally(silent -> ReadHistoryResponse.getDefaultInstance()))
                .orElseGet(() ->
                        CompletableFuture.completedFuture(
                                ReadHistoryResponse.getDefaultInstance()));
    }
}
