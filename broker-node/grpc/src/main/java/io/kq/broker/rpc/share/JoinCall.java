package io.kq.broker.rpc.share;

import io.grpc.stub.ServerCallStreamObserver;
import io.kq.broker.request.Retries;
import io.kq.broker.request.group.GroupMembership;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.metadata.sharegroup.ShareHeartbeatReply;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.JoinResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One Join call: it sends the member's heartbeats, and makes it leave if the client goes away. On
 * the timers' loop, except where a method says otherwise.
 */
final class JoinCall {

    /** How often the client hears that the node is alive. */
    private static final Duration TICK = Duration.ofSeconds(1);

    private static final Duration RETRY = Duration.ofMillis(200);

    private final ShareServices node;
    private final Member member;
    private final Set<String> topics;
    private final ServerCallStreamObserver<JoinResponse> client;

    private CompletableFuture<?> heartbeat = CompletableFuture.completedFuture(null);
    private int epoch = ShareHeartbeat.JOIN;
    private boolean joined;
    private boolean assigned;
    private boolean over;

    JoinCall(
            ShareServices node,
            Member member,
            Set<String> topics,
            ServerCallStreamObserver<JoinResponse> client) {
        this.node = node;
        this.member = member;
        this.topics = topics;
        this.client = client;
    }

    /** Any thread. */
    void start() {
        node.timers().submit(this::beat);
    }

    /** Any thread. Ends the call, and leaves the member and its records as they are. */
    void end(Throwable why) {
        node.timers().submit(() -> fail(why));
    }

    /**
     * Any thread. The call has ended from outside.
     *
     * @param byClient otherwise the client calls again, for example with a fresh token
     */
    void onCancelled(boolean byClient) {
        node.timers()
                .submit(() -> {
                    if (!over && byClient) {
                        // After the heartbeat in flight, which may be the one that joins.
                        var _ = heartbeat.whenComplete((done, failure) -> leave());
                    }
                    over = true;
                });
    }

    /** If this fails, the session timeout and the lock duration have the same effect. */
    private void leave() {
        Member own =
                new Member(
                        member.context().asInternal("share member exit"),
                        member.groupId(),
                        member.memberId(),
                        member.principal());
        var _ = CancellableCalls.attempt(() -> MemberExit.run(node, own));
    }

    private void beat() {
        if (over) {
            return;
        }
        CompletableFuture<ShareHeartbeatReply> sent = CancellableCalls.attempt(this::send);
        heartbeat = sent;
        var _ =
                sent.whenComplete(
                        (reply, failure) -> node.timers().submit(() -> onReply(reply, failure)));
    }

    /** Each heartbeat checks that the topics may be read, so that a revocation ends the call. */
    private CompletableFuture<ShareHeartbeatReply> send() {
        GroupMembership.authorize(member.context(), member.groupId(), topics, "");
        return node.groups()
                .share()
                .membership()
                .heartbeat(
                        member.context(),
                        member.groupId(),
                        member.memberId(),
                        epoch,
                        Optional.empty(),
                        Optional.of(topics));
    }

    private void onReply(ShareHeartbeatReply reply, @Nullable Throwable failure) {
        if (failure != null) {
            onFailure(failure);
            return;
        }
        epoch = reply.memberEpoch();
        reply.assignment().ifPresent(partitions -> assigned = !partitions.isEmpty());
        if (!joined) {
            joined = true;
            tell(true);
        }
        // A partition can be read only once a heartbeat has made the coordinator assign it.
        long millis = Math.min(reply.intervalMillis(), assigned ? Long.MAX_VALUE : TICK.toMillis());
        node.timers().schedule(Duration.ofMillis(millis), this::beat);
    }

    private void onFailure(Throwable failure) {
        ErrorCode code =
                Retries.rejection(failure).map(RejectedException::code).orElse(ErrorCode.INTERNAL);
        boolean forgotten =
                code == ErrorCode.UNKNOWN_MEMBER
                        || code == ErrorCode.FENCED_MEMBER_EPOCH
                        || code == ErrorCode.GROUP_NOT_FOUND;
        if (forgotten && epoch != ShareHeartbeat.JOIN) {
            epoch = ShareHeartbeat.JOIN;
            beat();
        } else if (joined && (code.isRetriable() || code == ErrorCode.DEADLINE_EXCEEDED)) {
            node.timers().schedule(RETRY, this::beat);
        } else {
            fail(failure);
        }
    }

    private void tell(boolean first) {
        if (over) {
            return;
        }
        if (first || client.isReady()) {
            JoinResponse response =
                    JoinResponse.newBuilder().setMemberId(member.memberId()).build();
            write(() -> client.onNext(response));
        }
        node.timers().schedule(TICK, () -> tell(false));
    }

    private void fail(Throwable why) {
        if (!over) {
            over = true;
            write(() -> client.onError(why));
        }
    }

    /** An interceptor may have closed the call, and an exception on this loop halts the node. */
    private void write(Runnable toClient) {
        try {
            toClient.run();
        } catch (IllegalStateException closed) {
            over = true;
        }
    }
}
