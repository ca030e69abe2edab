package io.kq.metadata.classic;

import io.kq.metadata.classic.JoinRequest.Settings;
import io.kq.metadata.coordinator.ClassicCoordinator;
import io.kq.metadata.coordinator.CommitOutcome;
import io.kq.metadata.coordinator.GroupDecisions.Commit;
import io.kq.metadata.group.ClassicGroup;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.ClassicMember.Protocol;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.MemberInfo.Timeouts;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** A process that takes part in the group as Kafka's clients do, over a faulty network. */
final class SimulatedClient {

    /**
     * How a client is configured.
     *
     * @param commitPercent how often it commits in place of a heartbeat
     */
    record Profile(Timeouts timeouts, int heartbeatMillis, int commitPercent) {}

    static final Timeouts TIMEOUTS = new Timeouts(3_000, 5_000);
    static final Profile USUAL = new Profile(TIMEOUTS, 400, 40);

    private static final int REQUEST_TIMEOUT_MILLIS = 1_000;

    private final SimulatedWorld world;
    private final SimulatedCoordinators coordinators;
    private final ClassicHistory history;
    private final Settings settings;
    private final String instanceId;
    private final Profile profile;
    private final int version;
    private ClassicCoordinator coordinator;
    private List<Protocol> protocols;
    private String memberId = "";
    private int generation = -1;
    private boolean assigned;
    private boolean running = true;

    /** Counts the requests, so that a response or timeout of an earlier one is ignored. */
    private int awaited;

    /** Extra delay before the next heartbeat, as in a long garbage collection. */
    private int pauseMillis;

    private boolean wantsRebalance;

    SimulatedClient(
            SimulatedWorld world,
            SimulatedCoordinators coordinators,
            ClassicHistory history,
            Settings settings,
            String instanceId,
            Profile profile) {
        this.world = world;
        this.coordinators = coordinators;
        this.history = history;
        this.settings = settings;
        this.instanceId = instanceId;
        this.profile = profile;
        this.version = instanceId.isEmpty() && world.chance(30) ? 3 : world.chance(50) ? 5 : 9;
        this.coordinator = coordinators.current();
        this.protocols = randomProtocols();
    }

    private List<Protocol> randomProtocols() {
        OpaqueBytes metadata = OpaqueBytes.of(new byte[] {(byte) world.random.nextInt(4)});
        List<Protocol> supported = new ArrayList<>(List.of(new Protocol("common", metadata)));
        if (world.chance(80)) {
            supported.add(world.random.nextInt(2), new Protocol("optional", metadata));
        }
        return supported;
    }

    boolean isRunning() {
        return running;
    }

    String instanceId() {
        return instanceId;
    }

    boolean isSettledIn(ClassicGroup group) {
        return assigned && generation == group.epoch() && group.members().containsKey(memberId);
    }

    void crash() {
        running = false;
    }

    void leave() {
        List<MemberIdentity> self = List.of(identity());
        send(target -> target.leave(ClassicHistory.GROUP, self), results -> {}, () -> {}, 0);
        running = false;
    }

    void pause(int millis) {
        pauseMillis = millis;
    }

    void resubscribe() {
        wantsRebalance = true;
    }

    private MemberIdentity identity() {
        return new MemberIdentity(memberId, instanceId);
    }

    /** Fetches a member id, and never uses it. */
    void abandonAfterFirstRequest() {
        send(target -> join(target, "", 5), response -> {}, () -> {}, 0);
        running = false;
    }

    void join() {
        assigned = false;
        String knownId = memberId;
        // Kafka's clients wait long for a join, however short their rebalance timeout is.
        Timeouts timeouts = profile.timeouts();
        int timeoutMillis =
                Math.max(timeouts.rebalanceMillis(), timeouts.sessionMillis())
                        + REQUEST_TIMEOUT_MILLIS;
        send(target -> join(target, knownId, version), this::onJoined, this::join, timeoutMillis);
    }

    private CompletableFuture<JoinResponse> join(
            ClassicCoordinator target, String knownId, int apiVersion) {
        ClassicMember self =
                new ClassicMember(
                        knownId, instanceId, "client", "host", profile.timeouts(), protocols);
        String newId = history.newMemberId(instanceId);
        return observed(
                target.join(
                        new JoinRequest(
                                ClassicHistory.GROUP,
                                "consumer",
                                self,
                                newId,
                                apiVersion,
                                "",
                                settings)),
                history::joined);
    }

    private void onJoined(JoinResponse response) {
        if (response.error() == GroupError.MEMBER_ID_REQUIRED) {
            memberId = response.memberId();
        }
        if (response.error() != GroupError.NONE) {
            recover(response.error());
            return;
        }
        memberId = response.memberId();
        generation = response.generation();
        Map<String, OpaqueBytes> assignments = new HashMap<>();
        if (!response.skipAssignment()) {
            long plan = world.random.nextLong();
            for (JoinResponse.Member member : response.members()) {
                assignments.put(member.memberId(), history.assignment(member.memberId(), plan));
            }
        }
        SyncRequest request =
                new SyncRequest(
                        ClassicHistory.GROUP,
                        identity(),
                        generation,
                        "consumer",
                        response.protocolName(),
                        assignments);
        send(
                target -> observed(target.sync(request), synced -> history.synced(request, synced)),
                synced -> continueAfter(synced.error()),
                this::join,
                REQUEST_TIMEOUT_MILLIS);
    }

    private void continueAfter(GroupError error) {
        if (error != GroupError.NONE) {
            recover(error);
            return;
        }
        assigned = true;
        world.after(profile.heartbeatMillis() + pauseMillis, this::poll);
        pauseMillis = 0;
    }

    private void poll() {
        MemberIdentity self = identity();
        int known = generation;
        if (wantsRebalance) {
            wantsRebalance = false;
            protocols = randomProtocols();
            join();
        } else if (world.chance(profile.commitPercent())) {
            commit(outcome -> continueAfter(outcome.error()), this::poll);
        } else {
            send(
                    target -> target.heartbeat(ClassicHistory.GROUP, self, known),
                    this::continueAfter,
                    this::poll,
                    REQUEST_TIMEOUT_MILLIS);
        }
    }

    /** Commits once without being a member, as an admin client does. */
    void commitFromOutside() {
        commit(outcome -> {}, () -> {});
        running = false;
    }

    private void commit(Consumer<CommitOutcome> onResponse, Runnable retry) {
        MemberIdentity self = identity();
        int known = generation;
        TopicIdPartition partition = history.newCommit(memberId, known);
        Map<TopicIdPartition, Commit> commits = Map.of(partition, new Commit(1, -1, ""));
        send(
                target ->
                        observed(
                                target.commit(ClassicHistory.GROUP, self, known, commits, 0),
                                outcome -> history.commitAnswered(partition, outcome)),
                onResponse,
                retry,
                REQUEST_TIMEOUT_MILLIS);
    }

    private void recover(GroupError error) {
        assigned = false;
        history.check(
                error != GroupError.INCONSISTENT_GROUP_PROTOCOL, "a common protocol was rejected");
        if (error == GroupError.FENCED_INSTANCE_ID || error == GroupError.GROUP_MAX_SIZE_REACHED) {
            running = false;
            return;
        }
        if (error == GroupError.UNKNOWN_MEMBER_ID) {
            memberId = "";
        }
        world.within(100, this::join);
    }

    private static <T> CompletableFuture<T> observed(
            CompletableFuture<T> response, Consumer<T> observer) {
        var _ = response.thenAccept(observer);
        return response;
    }

    /** After a failure or timeout the client looks up the coordinator again, and retries. */
    private <T> void send(
            Function<ClassicCoordinator, CompletableFuture<T>> call,
            Consumer<T> onResponse,
            Runnable retry,
            int timeoutMillis) {
        if (!running) {
            return;
        }
        int request = ++awaited;
        ClassicCoordinator target = coordinator;
        Runnable onFailure =
                () -> {
                    coordinator = coordinators.current();
                    world.within(100, retry);
                };
        world.after(timeoutMillis, () -> complete(request, onFailure));
        Runnable arrival =
                () -> {
                    CompletableFuture<T> response = call.apply(target);
                    history.requested(response);
                    var _ =
                            response.whenComplete((value, failure) -> {
                                history.check(
                                        failure == null || failure instanceof RejectedException,
                                        "unexpected " + failure);
                                Runnable next =
                                        failure == null
                                                ? () -> onResponse.accept(value)
                                                : onFailure;
                                world.transmit(() -> complete(request, next));
                            });
                };
        world.transmit(arrival);
        if (world.fault(3)) {
            world.within(4_000, arrival);
        }
    }

    private void complete(int request, Runnable next) {
        if (running && request == awaited) {
            awaited++;
            next.run();
        }
    }
}
