package io.kq.broker.partition.isr;

import io.kq.broker.partition.core.leader.IsrProposal.Outcome;
import io.kq.metadata.decision.IsrProposal;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.Bugs;
import io.kq.runtime.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches the ISR proposals of this node's leaders, like Kafka's {@code AlterPartitionManager}. One
 * request to the controller is in flight at a time, and proposals that arrive meanwhile go in the
 * next. All state is confined to the event loop.
 */
public final class ProposalQueue implements Proposals {

    private final IsrProposals controller;
    private final LongSupplier brokerEpoch;
    private final EventLoop loop;

    private List<Waiting> waiting = new ArrayList<>();
    private boolean inFlight;

    private record Waiting(IsrProposal proposal, Consumer<Outcome> callback) {}

    /**
     * Creates an empty queue.
     *
     * @param brokerEpoch this node's broker epoch, negative until it is registered
     */
    public ProposalQueue(IsrProposals controller, LongSupplier brokerEpoch, EventLoop loop) {
        this.controller = controller;
        this.brokerEpoch = brokerEpoch;
        this.loop = loop;
    }

    /** {@code callback} runs on the loop. */
    @Override
    public void propose(IsrProposal proposal, Consumer<Outcome> callback) {
        loop.submit(() -> {
            waiting.add(new Waiting(proposal, callback));
            maybeSend();
        });
    }

    private void maybeSend() {
        if (inFlight || waiting.isEmpty()) {
            return;
        }
        List<Waiting> batch = waiting;
        waiting = new ArrayList<>();
        long epoch = brokerEpoch.getAsLong();
        if (epoch < 0) {
            batch.forEach(w -> w.callback().accept(Outcome.REFUSED));
            return;
        }
        inFlight = true;
        var _ =
                controller
                        .propose(epoch, batch.stream().map(Waiting::proposal).toList())
                        .whenComplete((results, failure) ->
                                loop.submit(() -> onResponse(batch, results, failure)));
    }

    private void onResponse(
            List<Waiting> batch,
            @Nullable List<Optional<RejectedException>> results,
            @Nullable Throwable failure) {
        inFlight = false;
        Bugs.reportIfBug("Failed to propose ISR changes", failure);
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).callback().accept(outcome(results, i, failure));
        }
        maybeSend();
    }

    private static Outcome outcome(
            @Nullable List<Optional<RejectedException>> results,
            int index,
            @Nullable Throwable failure) {
        if (results == null || index >= results.size()) {
            return failure != null && RejectionCodec.fromThrowable(failure).definite()
                    ? Outcome.REFUSED
                    : Outcome.UNKNOWN;
        }
        return results.get(index)
                .map(reason -> reason.definite() ? Outcome.REFUSED : Outcome.UNKNOWN)
                .orElse(Outcome.TAKEN);
    }
}
