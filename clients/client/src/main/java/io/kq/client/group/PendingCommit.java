package io.kq.client.group;

import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RejectionCodec;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A commit that is not answered yet. On the loop. */
final class PendingCommit {

    private final Map<TopicPartition, GroupOffset> offsets;
    private final CompletableFuture<Void> done;
    private final long sinceNanos;

    /** The member's when it was said: also said again it counts for that one only (rule 11). */
    private final int epoch;

    /** Later commits of some of its partitions: it is as safe as they are. */
    private final Set<PendingCommit> overtakers = new LinkedHashSet<>();

    /** It may have reached a coordinator. */
    private boolean sent;

    /** Why it has to be said again; null: nobody has told. */
    private @Nullable RejectedException trouble;

    PendingCommit(
            Map<TopicPartition, GroupOffset> offsets,
            CompletableFuture<Void> done,
            long sinceNanos,
            int epoch) {
        this.offsets = Map.copyOf(offsets);
        this.done = done;
        this.sinceNanos = sinceNanos;
        this.epoch = epoch;
    }

    Map<TopicPartition, GroupOffset> offsets() {
        return offsets;
    }

    int epoch() {
        return epoch;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    void sent() {
        sent = true;
    }

    void putOff(RejectedException why) {
        trouble = why;
    }

    @Nullable RejectedException trouble() {
        return trouble;
    }

    void overtakenBy(PendingCommit later) {
        overtakers.add(later);
    }

    void complete(Map<TopicPartition, RejectedException> refused) {
        if (refused.isEmpty()) {
            completeWithOvertakers();
            return;
        }
        Map.Entry<TopicPartition, RejectedException> first = new TreeMap<>(refused).firstEntry();
        RejectedException why = first.getValue();
        done.completeExceptionally(
                new RejectedException(
                        why.code(),
                        "the commit of "
                                + first.getKey()
                                + " was rejected: "
                                + why.getMessage()
                                + (refused.size() > 1
                                        ? " (and " + (refused.size() - 1) + " more)"
                                        : "")));
    }

    private void completeWithOvertakers() {
        CompletableFuture<?>[] later =
                overtakers.stream().map(one -> one.done).toArray(CompletableFuture[]::new);
        var unused =
                CompletableFuture.allOf(later)
                        .whenComplete((safe, failure) -> {
                            if (failure == null) {
                                done.complete(null);
                            } else {
                                done.completeExceptionally(RejectionCodec.fromThrowable(failure));
                            }
                        });
    }

    void fail(RejectedException why) {
        done.completeExceptionally(sent ? why.indefinite() : why);
    }
}
