package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.group.TopicIndex.Topic;
import io.kq.metadata.heartbeat.HeartbeatReply;
import io.kq.metadata.heartbeat.MemberHeartbeat;
import io.kq.metadata.heartbeat.MemberHeartbeat.Changes;
import io.kq.metadata.heartbeat.MemberTiming;
import io.kq.metadata.heartbeat.PollingMembers;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * G1 and convergence for KIP-848 clients that join, leave, apply assignments late and lose
 * responses, while partitions are added and the coordinator fails over. The clients behave like
 * Kafka's Java consumer or like librdkafka.
 */
class PollingSimulationTest {

    private static final int SEEDS = 600;
    private static final int STEPS = 400;
    private static final int CLIENTS = 4;
    private static final int PARTITIONS_MAX = 9;

    /** Longer than a run, so that only the protocol moves partitions. */
    private static final int TIMEOUT_MILLIS = 3_600_000;

    private static final Changes FULL =
            new Changes(
                    Optional.of(Set.of("a")),
                    Optional.empty(),
                    Optional.empty(),
                    OptionalInt.of(TIMEOUT_MILLIS));

    @Test
    void noPartitionHasTwoConsumersAndTheGroupConverges() {
        int count = Integer.getInteger("kq.seeds", Seeds.count(SEEDS));
        for (long seed = 1; seed <= count; seed++) {
            assertThat(new Run(seed, false).violation()).as("seed " + seed).isEmpty();
        }
    }

    @Test
    void findsClientsThatReportARevocationBeforeItIsDone() {
        assertThat(
                        IntStream.rangeClosed(1, SEEDS)
                                .mapToObj(seed -> new Run(seed, true).violation())
                                .filter(violation -> violation.startsWith("G1"))
                                .findFirst())
                .isPresent();
    }

    private static final class Run {
        private final SimulatedShard shard = new SimulatedShard();
        private final PollingMembers members = new PollingMembers(shard::hasTopic);
        private final List<Client> clients = new ArrayList<>();
        private final RandomSource random;
        private final boolean reportsEarly;
        private final int assignmentIntervalMillis;
        private int partitions = 2;

        Run(long seed, boolean reportsEarly) {
            this.random = RandomSource.seeded(seed);
            this.reportsEarly = reportsEarly;
            this.assignmentIntervalMillis = seed % 2 == 0 ? 0 : 200;
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(new Client("m" + i, !reportsEarly && random.nextInt(2) == 0));
            }
        }

        String violation() {
            // A short run is less likely to hide a stalled member behind a later leave or failover.
            int steps = 1 + random.nextInt(STEPS);
            for (int step = 0; step < steps; step++) {
                step(clients.get(random.nextInt(CLIENTS)));
                if (consumed().size() != Set.copyOf(consumed()).size()) {
                    return "G1 at step " + step + ": " + consumed();
                }
            }
            for (int round = 0; round < 20; round++) {
                for (Client client : clients) {
                    client.send();
                    shard.pass(Duration.ofMillis(20));
                    client.receive(false);
                    client.reconcile();
                }
            }
            ConsumerGroup group = shard.image.groupOrEmpty("g").consumerGroup();
            boolean converged =
                    group.state() == ConsumerGroup.State.STABLE
                            && consumed().size() == partitions
                            && Set.copyOf(consumed()).size() == partitions;
            return converged ? "" : "not converged: " + group + ", consumed " + consumed();
        }

        private List<TopicIdPartition> consumed() {
            return clients.stream().flatMap(client -> client.owned.stream()).toList();
        }

        private void step(Client client) {
            int choice = random.nextInt(100);
            if (choice < 30) {
                client.send();
            } else if (choice < 50) {
                shard.pass(Duration.ofMillis(10));
            } else if (choice < 69) {
                client.receive(false);
            } else if (choice < 75) {
                client.timeOut();
            } else if (choice < 79) {
                client.receive(true);
            } else if (choice < 94) {
                client.reconcile();
            } else if (choice < 97) {
                client.leave();
            } else if (choice < 99) {
                shard.failOver();
                clients.forEach(Client::noticeFailover);
            } else if (partitions < PARTITIONS_MAX) {
                shard.creates("a", new Topic(SimulatedShard.A, ++partitions));
            }
        }

        /**
         * Sends one request at a time, and all fields after a failure. After a timeout, librdkafka
         * sends only the fields of the request that timed out. It also ignores an assignment that
         * equals the one it has, even if it had received another in between.
         */
        private final class Client {
            private final String id;
            private final boolean librdkafka;
            private int epoch = MemberHeartbeat.JOIN;
            private Set<TopicIdPartition> owned = Set.of();
            private Set<TopicIdPartition> target = Set.of();
            private boolean targetIsNew;
            private boolean reportDue;
            private boolean reportInFlight;
            private boolean sendsAll = true;
            private @Nullable CompletableFuture<HeartbeatReply> inFlight;

            Client(String id, boolean librdkafka) {
                this.id = id;
                this.librdkafka = librdkafka;
            }

            void send() {
                if (inFlight != null) {
                    return;
                }
                Set<TopicIdPartition> report = reportsEarly ? target : owned;
                boolean reports = sendsAll || reportDue || reportsEarly;
                inFlight =
                        members.heartbeat(
                                shard.coordinator,
                                new MemberHeartbeat(
                                        "g",
                                        id,
                                        epoch,
                                        "",
                                        new MemberHeartbeat.Client(id, "/10.0.0.1"),
                                        sendsAll ? FULL : Changes.NONE,
                                        reports ? Optional.of(report) : Optional.empty()),
                                new MemberTiming(
                                        TIMEOUT_MILLIS, 100, 1_000, assignmentIntervalMillis));
                reportInFlight = reportDue;
                reportDue = false;
            }

            void timeOut() {
                if (!librdkafka || epoch == MemberHeartbeat.LEAVE) {
                    receive(true);
                } else if (inFlight != null) {
                    inFlight = null;
                    reportDue |= reportInFlight;
                }
            }

            void receive(boolean lost) {
                CompletableFuture<HeartbeatReply> response = inFlight;
                if (response == null || !response.isDone()) {
                    return;
                }
                inFlight = null;
                sendsAll = lost || response.isCompletedExceptionally();
                if (response.isCompletedExceptionally()) {
                    ErrorCode code =
                            response.handle((reply, failure) ->
                                            RejectionCodec.fromThrowable(failure).code())
                                    .join();
                    if (epoch == MemberHeartbeat.LEAVE && code == ErrorCode.UNKNOWN_MEMBER) {
                        // It has repeated a leave that had taken effect.
                        epoch = MemberHeartbeat.JOIN;
                    } else {
                        assertThat(code).isEqualTo(ErrorCode.NOT_COORDINATOR);
                    }
                } else if (!lost) {
                    accept(response.join());
                }
            }

            private void accept(HeartbeatReply reply) {
                if (reply.memberEpoch() == MemberHeartbeat.LEAVE) {
                    epoch = MemberHeartbeat.JOIN;
                    sendsAll = true;
                    return;
                }
                epoch = reply.memberEpoch();
                if (reply.assignment().filter(next -> !next.equals(target)).isPresent()) {
                    target = reply.assignment().orElseThrow();
                    targetIsNew = !librdkafka || !target.equals(owned);
                }
            }

            /** The protocol assumes that a client's report after a failure stays true. */
            void reconcile() {
                if (targetIsNew && !sendsAll) {
                    owned = target;
                    targetIsNew = false;
                    reportDue = true;
                }
            }

            /** An idle client misses a coordinator that restarts on the same node. */
            void noticeFailover() {
                if (targetIsNew || inFlight != null) {
                    inFlight = null;
                    sendsAll = true;
                }
            }

            void leave() {
                if (inFlight == null && epoch > 0) {
                    owned = Set.of();
                    target = Set.of();
                    targetIsNew = false;
                    epoch = MemberHeartbeat.LEAVE;
                    send();
                }
            }
        }
    }
}
