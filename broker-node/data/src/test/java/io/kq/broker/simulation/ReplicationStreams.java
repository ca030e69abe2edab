package io.kq.broker.simulation;

import io.kq.broker.partition.ReplicaSubscription;
import io.kq.broker.partition.core.follower.FollowerEffect;
import io.kq.broker.partition.follower.Follower;
import io.kq.broker.partition.follower.LeaderLinks;
import io.kq.broker.replication.ReplicaFeed;
import io.kq.broker.replication.ReplicaSession;
import io.kq.broker.replication.ReplicaSink;
import io.kq.log.slice.LogSlice;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.BatchBytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A broker's streams to its leaders, in place of gRPC. Each ends in a real {@link ReplicaSession}.
 */
final class ReplicationStreams implements LeaderLinks {

    /** Small, so that a follower that catches up runs out of credit. */
    private static final int WINDOW_BYTES = 8 << 10;

    private record Subscription(Follower follower, long generation) {}

    private final Cluster cluster;
    private final Broker own;
    private final Map<Integer, Connection> connections = new TreeMap<>();
    private long lastId;

    ReplicationStreams(Cluster cluster, Broker own) {
        this.cluster = cluster;
        this.own = own;
    }

    @Override
    public void subscribe(Follower follower, FollowerEffect.Subscribe asked) {
        Broker leader = cluster.machines.get(asked.leader()).broker();
        if (leader == null) {
            own.threads.after(50, () -> follower.lost(asked.generation()));
            return;
        }
        Connection connection =
                connections.computeIfAbsent(leader.id, id -> new Connection(leader));
        connection.subscriptions.put(++lastId, new Subscription(follower, asked.generation()));
        ReplicaSubscription request =
                new ReplicaSubscription(
                        own.id,
                        own.membership.epoch(),
                        lastId,
                        asked.leaderEpoch(),
                        asked.endOffset(),
                        asked.lastEpoch());
        cluster.trace("subscribe to n" + leader.id + " " + follower.partition() + " " + request);
        connection.toLeader(session -> session.subscribe(follower.id(), request));
    }

    @Override
    public void unsubscribe(Follower follower, FollowerEffect.Unsubscribe over) {
        find(
                over.leader(),
                new Subscription(follower, over.generation()),
                (connection, id) -> {
                    connection.subscriptions.remove(id);
                    connection.toLeader(session -> session.unsubscribe(id));
                });
    }

    @Override
    public void acknowledge(Follower follower, FollowerEffect.Acknowledge ack) {
        boolean hasConsumers = follower.hasConsumers();
        find(
                ack.leader(),
                new Subscription(follower, ack.generation()),
                (connection, id) ->
                        connection.toLeader(session ->
                                session.acknowledged(
                                        id,
                                        ack.leaderEpoch(),
                                        ack.endOffset(),
                                        ack.logStartOffset(),
                                        ack.failed(),
                                        hasConsumers)));
    }

    private void find(int leader, Subscription wanted, BiConsumer<Connection, Long> action) {
        Connection connection = connections.get(leader);
        if (connection != null) {
            connection.subscriptions.entrySet().stream()
                    .filter(entry -> entry.getValue().equals(wanted))
                    .findFirst()
                    .ifPresent(entry -> action.accept(connection, entry.getKey()));
        }
    }

    void disconnect() {
        connections.values().forEach(Connection::reset);
    }

    /** Keeps the order of messages. The first that is lost resets it. */
    private final class Connection implements ReplicaSink {
        private final Broker leader;
        private final ReplicaSession session;
        private final Map<Long, Subscription> subscriptions = new TreeMap<>();
        private final long[] lastArrival = new long[Cluster.NODES];
        private boolean open = true;

        Connection(Broker leader) {
            this.leader = leader;
            this.session = leader.accept(this);
            session.grant(WINDOW_BYTES);
            keepAlive();
        }

        private void keepAlive() {
            if (open && own.isAlive() && leader.isAlive()) {
                cluster.time.after(200, this::keepAlive);
            } else {
                reset();
            }
        }

        /** Each end notices in its own time. */
        private void reset() {
            if (open) {
                open = false;
                deliver(leader, cluster.random.nextInt(400), () -> session.close(() -> {}));
                deliver(
                        own,
                        cluster.random.nextInt(400),
                        () -> {
                            connections.remove(leader.id, this);
                            subscriptions
                                    .values()
                                    .forEach(lost -> lost.follower().lost(lost.generation()));
                        });
            }
        }

        private void send(Broker from, Broker to, Runnable message) {
            if (open && from.isAlive() && !cluster.wire.isCut(from.id, to.id)) {
                deliver(to, cluster.wire.delayMillis(), message);
            } else {
                reset();
            }
        }

        private void deliver(Broker to, int delayMillis, Runnable message) {
            long now = cluster.time.millis();
            lastArrival[to.id] = Math.max(lastArrival[to.id], now + delayMillis);
            to.threads.after(lastArrival[to.id] - now, message);
        }

        private void toLeader(Consumer<ReplicaSession> message) {
            send(
                    own,
                    leader,
                    () -> {
                        message.accept(session);
                        session.drain();
                    });
        }

        @Override
        public void push(
                ReplicaFeed feed, @Nullable LogSlice slice, long watermark, long logStart) {
            int sizeBytes = slice == null ? 0 : slice.sizeBytes();
            List<BatchBytes> batches =
                    slice == null ? List.of() : BatchBytes.split(Ledger.bytes(slice));
            for (BatchBytes batch : batches) {
                if (batch.header().isPlaceholder()) {
                    cluster.reached(
                            batch.header().replacesMarker()
                                    ? Milestone.REMOVED_MARKER_REPLICATED
                                    : Milestone.COMPACTED_BATCH_REPLICATED);
                }
            }
            int epoch = feed.leader().leaderEpoch();
            send(
                    leader,
                    own,
                    () -> {
                        Subscription to = subscriptions.get(feed.id());
                        if (to != null) {
                            to.follower()
                                    .pushed(to.generation(), epoch, watermark, logStart, batches);
                        }
                        if (sizeBytes > 0) {
                            toLeader(stream -> stream.grant(sizeBytes));
                        }
                    });
        }

        @Override
        public void diverged(ReplicaFeed feed, int epoch, long endOffset) {
            cluster.reached(Milestone.FOLLOWER_DIVERGED);
            int leaderEpoch = feed.leader().leaderEpoch();
            end(
                    feed.id(),
                    to -> to.follower().diverged(to.generation(), leaderEpoch, epoch, endOffset));
        }

        @Override
        public void ended(long id, RejectedException reason) {
            end(id, to -> to.follower().lost(to.generation()));
        }

        private void end(long id, Consumer<Subscription> last) {
            send(leader, own, () -> Optional.ofNullable(subscriptions.remove(id)).ifPresent(last));
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void flush() {}

        @Override
        public void failed(RuntimeException cause) {
            cluster.failIfBug("replication stream", cause);
            reset();
        }
    }
}
