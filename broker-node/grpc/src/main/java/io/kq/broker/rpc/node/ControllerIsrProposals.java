package io.kq.broker.rpc.node;

import io.kq.broker.partition.isr.IsrProposals;
import io.kq.broker.request.route.OutcomeDoubt;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.internal.v1.ControllerServiceGrpc;
import io.kq.metadata.decision.IsrProposal;
import io.kq.metadata.decision.MetadataOperation.AlterIsr;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.work.PendingWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Proposals of this node's leaders, to its own voter or over the node port. */
public final class ControllerIsrProposals implements IsrProposals {

    /** Short, since the leaders decide anew on what they then know. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ControllerCalls controller;
    private final PendingWork pending;

    public ControllerIsrProposals(ControllerCalls controller, PendingWork pending) {
        this.pending = pending;
        this.controller = controller;
    }

    @Override
    public CompletableFuture<List<Optional<RejectedException>>> propose(
            long brokerEpoch, List<IsrProposal> proposals) {
        CompletableFuture<List<Optional<RejectedException>>> all =
                CompletableFuture.completedFuture(List.of());
        for (int from = 0; from < proposals.size(); from += AlterIsr.PROPOSALS_MAX) {
            int to = Math.min(proposals.size(), from + AlterIsr.PROPOSALS_MAX);
            AlterIsr part =
                    new AlterIsr(controller.nodeId(), brokerEpoch, proposals.subList(from, to));
            all = all.thenCombine(propose(part), ControllerIsrProposals::joined);
        }
        return pending.attempt(
                this,
                all,
                results ->
                        results.isEmpty()
                                || results.stream().anyMatch(ControllerIsrProposals::isSettled));
    }

    /** No write waits for a replica that may not join the ISR. */
    private static boolean isSettled(Optional<RejectedException> error) {
        return error.isEmpty() || error.get().code() == ErrorCode.INELIGIBLE_REPLICA;
    }

    private CompletableFuture<List<Optional<RejectedException>>> propose(AlterIsr part) {
        OutcomeDoubt doubt = new OutcomeDoubt();
        CompletableFuture<List<Optional<RejectedException>>> results =
                controller.submit(
                        part,
                        ControllerServiceGrpc.getAlterPartitionsMethod(),
                        IsrCodec.toProto(part),
                        response -> IsrCodec.answersFromProto(response, part.proposals().size()),
                        TIMEOUT,
                        doubt);
        return doubt.applyTo(results)
                .thenApply(answers -> doubt.mayHaveRepeated() ? doubted(answers) : answers);
    }

    /**
     * A try before this one may have been taken, and this one refused for that very reason: its
     * refusal says nothing certain.
     */
    private static List<Optional<RejectedException>> doubted(
            List<Optional<RejectedException>> answers) {
        return answers.stream().map(a -> a.map(RejectedException::indefinite)).toList();
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
