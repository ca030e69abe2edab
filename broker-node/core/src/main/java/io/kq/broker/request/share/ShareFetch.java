package io.kq.broker.request.share;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.share.Failures;
import io.kq.broker.share.SharePass;
import io.kq.broker.share.ShareRead;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One share fetch in progress. It waits for records, confirms that this node still owned their
 * share partitions when it acquired them, rechecks the client's permissions if the ACLs have
 * changed, and charges the quota. Records that fail a check are released for redelivery, and their
 * partition gets an error.
 */
final class ShareFetch {

    private final ShareHost host;
    private final RequestContext context;
    private final String groupId;
    private final Duration lockDuration;
    private final Object aclVersion;
    private final CompletableFuture<ShareFetchResult> result = new CompletableFuture<>();

    ShareFetch(ShareHost host, RequestContext context, String groupId, Duration lockDuration) {
        this.host = host;
        this.context = context;
        this.groupId = groupId;
        this.lockDuration = lockDuration;
        this.aclVersion = context.aclVersion();
    }

    /**
     * Starts the fetch. If the caller completes or cancels the result, the wait ends and any
     * acquired records are released. {@code sending} receives the reads before the result
     * completes.
     */
    CompletableFuture<ShareFetchResult> start(
            SharePass pass, Duration waitMax, Consumer<List<ShareRead>> sending) {
        CompletableFuture<List<SharePass.Taken>> poll = host.logs().reads().poll(pass, waitMax);
        var unusedCancellation = result.whenComplete((done, failure) -> poll.cancel(false));
        var _ =
                poll.thenCompose(this::confirm)
                        .thenApply(this::finish)
                        .whenComplete((fetched, failure) -> {
                            if (failure != null) {
                                result.completeExceptionally(failure);
                                return;
                            }
                            sending.accept(fetched.reads());
                            if (!result.complete(fetched)) {
                                fetched.giveBack();
                            }
                        });
        return result;
    }

    private CompletableFuture<List<SharePass.Taken>> confirm(List<SharePass.Taken> taken) {
        // Check ownership as of now, not as of the fetch's start: the node may have been paused and
        // replaced during the wait.
        long nowNanos = host.clock().nanoTime();
        List<CompletableFuture<SharePass.Taken>> checks = new ArrayList<>(taken.size());
        for (SharePass.Taken one : taken) {
            checks.add(
                    one.confirmed(nowNanos)
                            .handle((done, failure) ->
                                    failure == null ? one : failed(one, failure)));
        }
        return CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new))
                .thenApply(done ->
                        checks.stream()
                                .map(CompletableFuture::join)
                                .map(this::reauthorized)
                                .toList());
    }

    /** Checks the permissions again, because one may have been revoked during a wait of minutes. */
    @SuppressWarnings("ReferenceEquality")
    private SharePass.Taken reauthorized(SharePass.Taken taken) {
        if (context.aclVersion() == aclVersion || taken.read().failure() != null) {
            return taken;
        }
        try {
            context.require(Operation.GROUP_MEMBERSHIP, Resource.group(groupId));
            ShareHost.requireRead(context, host.topicName(taken.read().partition()));
            return taken;
        } catch (RejectedException denial) {
            return failed(taken, denial);
        }
    }

    private static SharePass.Taken failed(SharePass.Taken taken, Throwable failure) {
        taken.giveBack();
        RejectedException error = Failures.rejection(failure);
        // Report a definite error even if the write of the share state has an unknown outcome,
        // because this fetch delivers no records of the partition.
        RejectedException definite =
                new RejectedException(error.code(), error.getMessage(), true, error.metadata());
        return new SharePass.Taken(
                ShareRead.failed(taken.read().partition(), definite), "", null, false);
    }

    private ShareFetchResult finish(List<SharePass.Taken> taken) {
        List<ShareRead> reads = new ArrayList<>(taken.size());
        long bytes = 0;
        for (SharePass.Taken one : taken) {
            reads.add(one.read());
            bytes += recordTraffic(one.read());
        }
        return new ShareFetchResult(
                reads,
                lockDuration,
                context.charge(Operation.FETCH, bytes),
                () -> taken.forEach(SharePass.Taken::giveBack));
    }

    private int recordTraffic(ShareRead read) {
        int bytes = read.slice().sizeBytes();
        String topic = host.metadata().image().topicNames().get(read.partition().topicId());
        if (topic != null && read.failure() == null) {
            context.origin().activity().consumes(topic);
        }
        if (bytes > 0 && topic != null) {
            host.logs().traffic().all().fetched(read.recordCount(), bytes);
            host.logs().traffic().topic(topic).fetched(read.recordCount(), bytes);
        }
        return bytes;
    }
}
