package io.kq.broker.request.schema;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Confirms that a leader epoch of the registry's topic is the current one, without a clock.
 *
 * <p>Every read and every change first needs a majority of the voters to report exactly the epoch
 * that it is served in. Two majorities share a voter, and a voter's epoch only grows. So once a
 * change is acknowledged, a node that has missed its epoch cannot be confirmed.
 */
final class EpochQuorum {

    private EpochQuorum() {}

    /**
     * Completes as soon as a majority reports {@code epoch}. It fails with NOT_READY as soon as a
     * voter reports a later epoch, or no majority is possible.
     *
     * @param reports one for each voter, requested after the caller's request arrived
     */
    static CompletableFuture<Void> confirm(int epoch, List<CompletableFuture<Integer>> reports) {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        if (reports.isEmpty()) {
            fail(confirmed, "this node does not know the voters yet");
        }
        int majority = reports.size() / 2 + 1;
        AtomicInteger agreeing = new AtomicInteger();
        AtomicInteger possible = new AtomicInteger(reports.size());
        for (CompletableFuture<Integer> report : reports) {
            var _ =
                    report.whenComplete((reported, failure) -> {
                        if (failure == null && reported == epoch) {
                            if (agreeing.incrementAndGet() == majority) {
                                confirmed.complete(null);
                            }
                        } else if (failure == null && reported > epoch) {
                            fail(confirmed, "this node's metadata is out of date");
                        } else if (possible.decrementAndGet() < majority) {
                            fail(confirmed, "no majority of the voters confirms its leader");
                        }
                    });
        }
        return confirmed;
    }

    private static void fail(CompletableFuture<Void> confirmed, String reason) {
        confirmed.completeExceptionally(new RejectedException(ErrorCode.NOT_READY, reason));
    }
}
