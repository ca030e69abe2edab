package io.kq.broker.rpc.share;

import io.kq.broker.request.Retries;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.sharegroup.ShareHeartbeat;
import io.kq.protocol.ErrorCode;
import io.kq.runtime.Bugs;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Releases a member's records at all brokers, and then removes it from its group. */
final class MemberExit {

    private MemberExit() {}

    /** Succeeds for a member that has already left. */
    static CompletableFuture<Boolean> run(ShareServices node, Member member) {
        node.shares().authorize(member.context(), member.groupId(), member.memberId());
        CompletableFuture<?>[] releases =
                node.image().replicaHosts().stream()
                        .map(BrokerImage::id)
                        .filter(node.image()::isUp)
                        .map(id -> release(node.leader(id), member))
                        .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(releases).thenCompose(released -> leave(node, member));
    }

    /** A broker that does not answer lets the locks expire. */
    private static CompletableFuture<?> release(ShareLeader leader, Member member) {
        return CancellableCalls.attempt(() -> leader.release(member).thenApply(done -> true))
                .exceptionally(Bugs.orElse("Failed to remove a member", false));
    }

    /** Completes with whether it was a member. */
    private static CompletableFuture<Boolean> leave(ShareServices node, Member member) {
        return node.groups()
                .share()
                .membership()
                .heartbeat(
                        member.context(),
                        member.groupId(),
                        member.memberId(),
                        ShareHeartbeat.LEAVE,
                        Optional.empty(),
                        Optional.empty())
                .thenApply(reply -> true)
                .exceptionallyCompose(failure ->
                        isGone(failure)
                                ? CompletableFuture.completedFuture(false)
                                : CompletableFuture.failedFuture(failure));
    }

    private static boolean isGone(Throwable failure) {
        return Retries.rejection(failure)
                .filter(error ->
                        error.code() == ErrorCode.UNKNOWN_MEMBER
                                || error.code() == ErrorCode.GROUP_NOT_FOUND)
                .isPresent();
    }
}
