package io.kq.broker.tiering;

import io.kq.metadata.decision.CommitTiers;
import io.kq.metadata.decision.TierCommit;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends this node's commits to the controller; those that come meanwhile go together. Any thread.
 */
final class CommitQueue {

    private record Waiting(TierCommit commit, CompletableFuture<Void> result) {}

    private final int nodeId;
    private final TierPeers peers;

    /** Guarded by this. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** Guarded by this. */
    private boolean sending;

    CommitQueue(int nodeId, TierPeers peers) {
        this.nodeId = nodeId;
        this.peers = peers;
    }

    /** After a failure the outcome is unknown, until the image shows it. */
    CompletableFuture<Void> commit(TierCommit commit) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        synchronized (this) {
            waiting.add(new Waiting(commit, result));
            if (sending) {
                return result;
            }
            sending = true;
        }
        sendNext();
        return result;
    }

    private void sendNext() {
        List<Waiting> batch = new ArrayList<>();
        synchronized (this) {
            while (!waiting.isEmpty() && batch.size() < CommitTiers.COMMITS_MAX) {
                batch.add(waiting.remove());
            }
            sending = !batch.isEmpty();
        }
        if (batch.isEmpty()) {
            return;
        }
        CommitTiers operation =
                new CommitTiers(nodeId, batch.stream().map(Waiting::commit).toList());
        var _ =
                CompletableFuture.completedFuture(operation)
                        .thenCompose(peers::commit)
                        .whenComplete((results, failure) -> {
                            Bugs.reportIfBug("Failed to commit uploads", failure);
                            for (int i = 0; i < batch.size(); i++) {
                                CompletableFuture<Void> result = batch.get(i).result();
                                if (results == null) {
                                    result.completeExceptionally(
                                            RejectionCodec.fromThrowable(failure));
                                } else {
                                    results.get(i)
                                            .ifPresentOrElse(
                                                    result::completeExceptionally,
                                                    () -> result.complete(null));
                                }
                            }
                            sendNext();
                        });
    }
}
