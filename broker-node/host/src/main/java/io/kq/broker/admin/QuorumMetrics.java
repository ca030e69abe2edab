package io.kq.broker.admin;

import io.kq.metadata.MetadataQuorum.Status;
import io.kq.metadata.MetadataQuorum.VoterStatus;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.MetadataSource.Controller;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * All meters of the metadata as one node sees it: who controls, how far it has come, which voters
 * there are.
 */
final class QuorumMetrics {

    private final int nodeId;
    private final Supplier<Optional<Status>> voter;
    private final Counter elections;
    private final AutoCloseable subscription;

    /** Of the newest controller that was heard of, -1: none yet. The publisher's thread. */
    private long lastTerm = -1;

    QuorumMetrics(
            MeterRegistry registry,
            int nodeId,
            MetadataSource metadata,
            Supplier<Optional<Status>> voter,
            DoubleSupplier syncSeconds) {
        this.nodeId = nodeId;
        this.voter = voter;
        gauge(
                registry,
                "kq.controller.active",
                "1 if this node is the active controller, else 0",
                () -> metadata.controller().nodeId() == nodeId ? 1 : 0);
        gauge(
                registry,
                "kq.controller.only",
                "1 if this node is registered as controller-only, else 0",
                () -> metadata.image().isControllerOnly(nodeId) ? 1 : 0);
        gauge(
                registry,
                "kq.metadata.leader.known",
                "1 if this node knows an active controller, else 0",
                () -> metadata.controller().nodeId() >= 0 ? 1 : 0);
        gauge(
                registry,
                "kq.metadata.term",
                "Term of the newest active controller that this node knows of",
                () -> metadata.controller().term());
        gauge(
                registry,
                "kq.metadata.applied.index",
                "Index of the last metadata log entry that this node has applied",
                () -> metadata.image().index());
        gauge(
                registry,
                "kq.metadata.voters",
                "Voters of the metadata quorum, as this node knows",
                () -> metadata.image().voters().voters().size());
        gauge(
                registry,
                "kq.metadata.voters.down",
                "Voters that do not respond to the active controller; 0 on all other nodes",
                this::votersDown);
        gauge(
                registry,
                "kq.metadata.fsync.p99.seconds",
                "p99 fsync duration of the metadata log over the last minutes; 0 on non-voters",
                syncSeconds::getAsDouble);
        this.elections =
                Counter.builder("kq.metadata.elections")
                        .description("Controller changes seen by this node")
                        .register(registry);
        this.subscription = metadata.subscribeController(this::onController);
    }

    private static void gauge(
            MeterRegistry registry, String name, String what, Supplier<Number> value) {
        Gauge.builder(name, value).description(what).register(registry);
    }

    /** Only the one that leads hears them all. */
    private long votersDown() {
        List<VoterStatus> voters =
                voter.get()
                        .filter(status -> status.leaderId() == nodeId)
                        .map(Status::voters)
                        .orElse(List.of());
        return voters.stream().filter(one -> !one.up()).count();
    }

    /** The first one that is heard of was elected before this node looked. */
    private void onController(Controller controller) {
        if (controller.nodeId() >= 0 && controller.term() > lastTerm) {
            if (lastTerm >= 0) {
                elections.increment();
            }
            lastTerm = controller.term();
        }
    }

    /** To be closed when no more is to be counted. */
    AutoCloseable subscription() {
        return subscription;
    }
}
