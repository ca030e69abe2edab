package io.kq.metadata.coordinator;

import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.heartbeat.MemberHeartbeat.Changes;
import io.kq.metadata.heartbeat.QueryEndpoints;
import io.kq.metadata.heartbeat.StreamsHeartbeat;
import io.kq.metadata.heartbeat.StreamsMembers;
import io.kq.metadata.heartbeat.StreamsReply;
import io.kq.metadata.streams.StreamsProfile;
import io.kq.metadata.streams.Tasks;
import io.kq.metadata.streams.Topology;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A member of streams group {@code g} that behaves like Kafka's client. It applies an assignment in
 * two steps, between which it heartbeats, and reports its tasks only after they have changed or a
 * request has failed. Its process is the first letter of its id.
 *
 * <p>As in {@link PollingSimulationTest}, a report after a failure stays true until its response.
 * The protocol cannot tell such a report from a new one; as in Kafka, only a transactional commit
 * that names its member checks ownership, and so fences a client that is ahead of it.
 */
final class StreamThread {
    final String id;
    Topology topology;
    String instanceId = "";
    boolean requestsShutdown;

    /** A planted fault: it reports an assignment that it has only received. */
    boolean reportsEarly;

    int epoch = MemberHeartbeat.JOIN;
    Tasks running = Tasks.NONE;
    List<QueryEndpoints.Partitions> endpoints = List.of();
    @Nullable StreamsReply lastReply;
    @Nullable RejectedException lastError;

    private Tasks target = Tasks.NONE;
    private @Nullable Tasks applying;
    private @Nullable Tasks lastReport;
    private boolean recovering;
    private boolean reportDue;
    private int endpointEpoch = -1;
    private @Nullable CompletableFuture<StreamsReply> inFlight;

    StreamThread(String id, Topology topology) {
        this.id = id;
        this.topology = topology;
    }

    String process() {
        return id.substring(0, 1);
    }

    /** All that it may be touching. */
    Tasks claimed() {
        return applying == null ? running : running.plus(applying);
    }

    void send(
            StreamsMembers members,
            CoordinatorLoop coordinator,
            StreamsHeartbeat.Settings settings) {
        if (inFlight != null) {
            return;
        }
        boolean joins = epoch == MemberHeartbeat.JOIN;
        Tasks report = reportsEarly ? target : running;
        StreamsProfile profile =
                new StreamsProfile(
                        process(),
                        Optional.of(new StreamsProfile.Endpoint(process(), 80)),
                        "",
                        Map.of("zone", "é"),
                        0);
        Changes changes =
                joins
                        ? new Changes(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                OptionalInt.of(settings.timing().sessionMillis()))
                        : Changes.NONE;
        StreamsHeartbeat heartbeat =
                new StreamsHeartbeat(
                        new MemberHeartbeat(
                                "g",
                                id,
                                epoch,
                                instanceId,
                                new MemberHeartbeat.Client(id, "/10.0.0.1"),
                                changes,
                                Optional.empty()),
                        joins
                                ? Optional.of(new StreamsHeartbeat.Joining(topology, profile))
                                : Optional.empty(),
                        joins || !report.equals(lastReport)
                                ? Optional.of(report)
                                : Optional.empty(),
                        endpointEpoch,
                        requestsShutdown);
        lastReport = joins ? null : report;
        reportDue = false;
        inFlight = members.heartbeat(coordinator, heartbeat, settings);
    }

    void receive(boolean lost) {
        CompletableFuture<StreamsReply> response = inFlight;
        if (response == null || !response.isDone()) {
            return;
        }
        inFlight = null;
        Throwable failure = response.handle((reply, why) -> why).join();
        lastError =
                failure == null
                        ? null
                        : (RejectedException)
                                (failure instanceof RejectedException
                                        ? failure
                                        : failure.getCause());
        recovering = false;
        if (lost || lastError != null) {
            recover();
        }
        if (epoch < MemberHeartbeat.JOIN) {
            epoch = MemberHeartbeat.JOIN;
        } else if (!lost && lastError == null) {
            accept(response.join());
        } else if (!lost && lastError != null && lastError.code() == ErrorCode.UNKNOWN_MEMBER) {
            stop(MemberHeartbeat.JOIN);
        }
    }

    private void recover() {
        if (applying != null) {
            work();
        }
        lastReport = null;
        recovering = true;
    }

    /** An idle client misses a coordinator that restarts on the same node. */
    void noticeFailover() {
        if (inFlight != null || applying != null || !target.equals(running)) {
            inFlight = null;
            recover();
        }
    }

    private void accept(StreamsReply reply) {
        lastReply = reply;
        epoch = reply.memberEpoch();
        endpointEpoch = reply.endpointEpoch();
        endpoints = reply.endpoints().orElse(endpoints);
        target = reply.tasks().orElse(target);
    }

    /** Starts to apply the newest assignment, or finishes the one that it has started. */
    void work() {
        if (applying != null) {
            running = applying;
            applying = null;
            reportDue = true;
        } else if (!target.equals(running) && !recovering && !reportDue) {
            applying = target;
        }
    }

    /** Closes its tasks. Its next heartbeat has this epoch. */
    void stop(int nextEpoch) {
        if (inFlight == null) {
            running = Tasks.NONE;
            target = Tasks.NONE;
            applying = null;
            epoch = nextEpoch;
        }
    }
}
