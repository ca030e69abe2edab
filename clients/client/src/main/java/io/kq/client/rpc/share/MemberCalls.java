package io.kq.client.rpc.share;

import io.kq.client.metadata.ClusterView;
import io.kq.client.metadata.NodeRoutes;
import io.kq.client.metadata.PartitionLeader;
import io.kq.client.metadata.TopicView;
import io.kq.client.rpc.RoutedCalls;
import io.kq.client.rpc.RoutedCalls.Target;
import io.kq.client.rpc.UnaryCalls;
import io.kq.client.share.AcknowledgeType;
import io.kq.client.share.ShareConfig;
import io.kq.client.share.ShareLink;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RecordMessages;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.EventLoop.Cancellable;
import io.kq.runtime.RandomSource;
import io.kq.v1.AcknowledgeRequest;
import io.kq.v1.Acknowledgement;
import io.kq.v1.Delivery;
import io.kq.v1.JoinRequest;
import io.kq.v1.LeaveRequest;
import io.kq.v1.ReceiveRequest;
import io.kq.v1.ReceiveResponse;
import io.kq.v1.ShareGroupServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One member's calls. Receives go to the leaders of its topics in turn, so that records under load
 * take no extra hop. A leader without records looks at the others.
 */
public final class MemberCalls implements ShareLink {

    /** A node sends something on an open Join every few seconds. */
    private static final Duration JOIN_SILENCE_MAX = Duration.ofSeconds(5);

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);
    private static final int ANY_NODE = -1;

    private final UnaryCalls unary;
    private final RoutedCalls routed;
    private final ClusterView view;
    private final ShareConfig config;
    private final String memberId;
    private final Set<String> followed = ConcurrentHashMap.newKeySet();
    private int turn;

    public MemberCalls(
            UnaryCalls unary,
            ClusterView view,
            NodeRoutes routes,
            ShareConfig config,
            RandomSource random) {
        this.unary = unary;
        this.routed = new RoutedCalls(unary, routes);
        this.view = view;
        this.config = config;
        this.memberId = random.nextUuid().toString();
        this.turn = random.nextInt(Integer.MAX_VALUE);
    }

    @Override
    public Cancellable join(Runnable onJoined, Consumer<RejectedException> onEnded) {
        followTopics();
        return routed.follow(
                new Target(ANY_NODE, JOIN_SILENCE_MAX, () -> false),
                ShareGroupServiceGrpc.getJoinMethod(),
                JoinRequest.newBuilder()
                        .setGroup(config.groupId())
                        .setMemberId(memberId)
                        .addAllTopics(config.topics())
                        .build(),
                response -> onJoined.run(),
                onEnded);
    }

    /** The view follows a topic from then on, also one that does not exist yet. */
    private void followTopics() {
        for (String topic : config.topics()) {
            if (followed.add(topic)) {
                var unused = view.topic(topic, LOOKUP_TIMEOUT);
            }
        }
    }

    @Override
    public CompletableFuture<Received> receive(int recordsMax, Duration wait) {
        List<Integer> leaders = leaders();
        int nodeId =
                leaders.isEmpty() ? ANY_NODE : leaders.get(Math.floorMod(turn++, leaders.size()));
        ReceiveRequest request =
                ReceiveRequest.newBuilder()
                        .setGroup(config.groupId())
                        .setMemberId(memberId)
                        .addAllTopics(config.topics())
                        .setMaxRecords(recordsMax)
                        // Rounded up, or the end of a poll would be a burst of empty calls.
                        .setMaxWaitMs((int) wait.plusNanos(999_999).toMillis())
                        .setPreferLocal(true)
                        .build();
        Target target = new Target(nodeId, wait, () -> nodeId >= 0 && !leaders().contains(nodeId));
        return map(
                routed.ask(target, ShareGroupServiceGrpc.getReceiveMethod(), request),
                MemberCalls::received);
    }

    private List<Integer> leaders() {
        return config.topics().stream()
                .map(view.snapshot()::topic)
                .filter(Objects::nonNull)
                .map(TopicView::partitions)
                .flatMap(List::stream)
                .filter(PartitionLeader::isKnown)
                .map(PartitionLeader::nodeId)
                .distinct()
                .sorted()
                .toList();
    }

    private static Received received(ReceiveResponse response) {
        return new Received(
                response.getDeliveriesList().stream().map(MemberCalls::acquired).toList(),
                Duration.ofMillis(response.getLockDurationMs()),
                response.hasError()
                        ? Optional.of(RejectionCodec.fromProto(response.getError()))
                        : Optional.empty());
    }

    private static Acquired acquired(Delivery delivery) {
        return new Acquired(
                new TopicPartition(delivery.getTopic(), delivery.getPartition()),
                RecordMessages.fromProto(delivery.getRecord()),
                delivery.getLogAppendTime(),
                delivery.getDeliveryCount(),
                delivery.getReceipt());
    }

    @Override
    public CompletableFuture<Void> acknowledge(
            TopicPartition partition, SortedMap<Long, Outcome> byOffset) {
        AcknowledgeRequest.Builder request =
                AcknowledgeRequest.newBuilder()
                        .setGroup(config.groupId())
                        .setMemberId(memberId)
                        .setTopic(partition.topic())
                        .setPartition(partition.partition());
        Acknowledgement.Builder range = null;
        Outcome previous = null;
        for (Map.Entry<Long, Outcome> one : byOffset.entrySet()) {
            Outcome outcome = one.getValue();
            long offset = one.getKey();
            if (range == null || !outcome.equals(previous) || range.getLastOffset() + 1 != offset) {
                range =
                        request.addAcknowledgementsBuilder()
                                .setOffset(offset)
                                .setType(toProto(outcome.type()))
                                .setReceipt(outcome.receipt());
                outcome.retryDelayMillis().ifPresent(range::setRetryDelayMs);
            }
            previous = outcome;
            range.setLastOffset(offset);
        }
        int nodeId = view.snapshot().leader(partition).nodeId();
        Target target =
                new Target(
                        nodeId,
                        Duration.ZERO,
                        () -> nodeId >= 0 && view.snapshot().leader(partition).nodeId() != nodeId);
        return map(
                routed.ask(target, ShareGroupServiceGrpc.getAcknowledgeMethod(), request.build()),
                response -> null);
    }

    private static io.kq.v1.AcknowledgeType toProto(AcknowledgeType type) {
        return switch (type) {
            case ACCEPT -> io.kq.v1.AcknowledgeType.ACKNOWLEDGE_TYPE_ACCEPT;
            case RELEASE -> io.kq.v1.AcknowledgeType.ACKNOWLEDGE_TYPE_RELEASE;
            case REJECT -> io.kq.v1.AcknowledgeType.ACKNOWLEDGE_TYPE_REJECT;
            case RENEW -> io.kq.v1.AcknowledgeType.ACKNOWLEDGE_TYPE_RENEW;
        };
    }

    /** Releases the member's records and removes it. Retried at any node. Any thread. */
    public CompletableFuture<?> leave() {
        return unary.call(
                ShareGroupServiceGrpc.getLeaveMethod(),
                LeaveRequest.newBuilder().setGroup(config.groupId()).setMemberId(memberId).build());
    }

    /** Unlike {@code thenApply}, it does not wrap a failure, and passes a cancellation back. */
    private static <A, T> CompletableFuture<T> map(
            CompletableFuture<A> call, Function<A, T> mapping) {
        CompletableFuture<T> result = new CompletableFuture<>();
        var unused =
                call.whenComplete((response, failure) -> {
                    if (failure == null) {
                        result.complete(mapping.apply(response));
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
        var unusedCancellation = result.whenComplete((value, failure) -> call.cancel(false));
        return result;
    }
}
