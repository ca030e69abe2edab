package io.kq.client.batch;

import io.kq.client.batch.memory.BufferBudget;
import io.kq.client.batch.memory.BuilderPool;
import io.kq.client.metadata.ClusterListener;
import io.kq.client.metadata.ClusterSnapshot;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.metadata.NodeRoutes;
import io.kq.client.metadata.PartitionLeader;
import io.kq.client.metadata.StallVisitor;
import io.kq.client.metadata.TopicView;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Alarm;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Moves batches from the queues of the partitions to the streams of the nodes that lead them. On
 * the loop, except {@link #wake}.
 *
 * <p>When a batch goes that is not full is up to {@link Gathering}.
 */
final class Sender implements ClusterListener {

    private static final Duration READ_PAUSE = Duration.ofMillis(1);

    /** A broker may wait for replicas as long as the request says; the way takes its time too. */
    private static final Duration ANSWER_SLACK = Duration.ofSeconds(2);

    /** Nodes say it each second while it lasts. */
    private static final Duration THROTTLED = Duration.ofSeconds(5);

    private final EventLoop loop;
    private final Clock clock;
    private final ProducerSettings settings;
    private final NodeRoutes routes;
    private final ProduceLinks links;
    private final IdentitySupply identities;
    private final TransactionIdentity transaction = new TransactionIdentity();
    private final BufferBudget budget;
    private final BuilderPool pool;
    private final Gathering gathering;
    private final Alarm ticks;
    private final Environment environment = new Environment();

    private final Map<String, List<PartitionSender>> topics = new HashMap<>();
    private final Map<NodeAddress, NodeSender> nodes = new LinkedHashMap<>();

    /** Partitions that have something to send or to wait for. */
    private final Set<PartitionSender> active = new LinkedHashSet<>();

    /** Partitions that are to become active. Filled by any thread. */
    private final Queue<PartitionSender> woken = new ConcurrentLinkedQueue<>();

    /** Whether a turn is to come. */
    private final AtomicBoolean stirred = new AtomicBoolean();

    /** When a node said the last time that this producer is over its quota. */
    private volatile long throttledNanos;

    /** {@link Gathering#isLingering}, for the threads that send. */
    private volatile boolean lingering;

    private boolean closed;
    private long correlationIds;

    Sender(
            EventLoop loop,
            Clock clock,
            ProducerSettings settings,
            NodeRoutes routes,
            ProduceLinks links,
            ProducerIds ids,
            Memory memory) {
        this.loop = loop;
        this.clock = clock;
        this.settings = settings;
        this.routes = routes;
        this.links = links;
        this.identities = new IdentitySupply(loop, clock, ids, active, this::stir);
        this.budget = memory.budget();
        this.pool = memory.pool();
        this.ticks = new Alarm(loop, this::tick);
        this.gathering = new Gathering(settings.lingerMax(), clock.nanoTime());
        this.throttledNanos = clock.nanoTime() - THROTTLED.toNanos();
    }

    /** What the threads that send and the loop share of the producer's memory. */
    record Memory(BufferBudget budget, BuilderPool pool) {}

    // ---- topics

    /** Takes up partitions whose queues exist from now on. */
    void add(TopicView topic, List<PartitionQueue> queues) {
        List<PartitionSender> partitions =
                topics.computeIfAbsent(topic.name(), name -> new ArrayList<>());
        long nowNanos = clock.nanoTime();
        for (PartitionQueue queue : queues) {
            ProducerEpochs epochs =
                    identities.epochsOf(new TopicPartition(topic.name(), queue.partition()));
            PartitionSender partition =
                    new PartitionSender(
                            topic.name(),
                            topic.topicId(),
                            queue,
                            settings,
                            epochs,
                            environment,
                            nowNanos);
            queue.onWake(() -> wake(partition));
            partition.leaderIs(topic.partitions().get(queue.partition()), nowNanos);
            partitions.add(partition);
        }
        if (settings.idempotent() && !settings.isTransactional()) {
            identities.askShared();
        }
    }

    /** The topic is no more: all that waits for it fails. */
    void remove(String topic, RejectedException why) {
        List<PartitionSender> removed = topics.remove(topic);
        if (removed != null) {
            active.removeAll(removed);
            removed.forEach(partition -> partition.abandon(why));
        }
    }

    @Override
    public void onCluster(ClusterSnapshot snapshot) {
        long nowNanos = clock.nanoTime();
        topics.forEach((topic, partitions) -> {
            for (PartitionSender partition : partitions) {
                PartitionLeader leader =
                        snapshot.leader(new TopicPartition(topic, partition.queue().partition()));
                partition.leaderIs(leader, nowNanos);
            }
        });
        stir();
    }

    // ---- turns

    /** A queue has something that the loop does not know of. Any thread. */
    void wake(PartitionSender partition) {
        woken.add(partition);
        stir();
    }

    /** There may be something to send: a turn follows. Any thread. */
    void stir() {
        if (!stirred.get() && stirred.compareAndSet(false, true)) {
            loop.submit(this::turn);
        }
    }

    private void turn() {
        stirred.set(false);
        if (!closed) {
            long nowNanos = clock.nanoTime();
            sendAll(nowNanos);
            keepTicking(nowNanos);
        }
    }

    private void sendAll(long nowNanos) {
        for (PartitionSender next = woken.poll(); next != null; next = woken.poll()) {
            active.add(next);
        }
        gathering.look(budget.usedBytes(), nowNanos);
        if (lingering != gathering.isLingering()) { // a write would evict it from their caches
            lingering = gathering.isLingering();
        }
        List<PartitionSender> resting = new ArrayList<>();
        for (PartitionSender partition : active) {
            sendWhatMayGo(partition, nowNanos);
            if (partition.isSettled()) {
                resting.add(partition);
            }
        }
        List.copyOf(nodes.values()).forEach(NodeSender::transmit);
        for (PartitionSender partition : resting) {
            if (partition.isSettled() && partition.queue().rest()) {
                active.remove(partition);
            }
        }
    }

    private void sendWhatMayGo(PartitionSender partition, long nowNanos) {
        if (!partition.leader().isKnown()) {
            return;
        }
        if (partition.wantsIdentity() && settings.isTransactional()) {
            transaction.giveTo(partition, nowNanos);
        } else if (partition.wantsIdentity()) {
            identities.giveTo(partition);
        }
        NodeSender node = nodeFor(partition.leader().nodeId());
        if (node == null) {
            return;
        }
        while (node.isReady(nowNanos)) {
            long partialBeforeNanos =
                    gathering.partialBeforeNanos(
                            partition.isSettled(), node.unansweredMessages(), nowNanos);
            ProducerBatch batch = partition.next(node, nowNanos, partialBeforeNanos);
            if (batch == null) {
                return;
            }
            gathering.sent(batch.recordCount(), isAlone());
            node.add(partition, batch, correlationIds++, nowNanos);
        }
    }

    /** Whether what is sent now is all that a node has to answer. With acks=0 nobody knows. */
    private boolean isAlone() {
        if (settings.acks() == AckMode.NONE) {
            return false;
        }
        for (NodeSender node : nodes.values()) {
            if (node.unansweredMessages() > 0) {
                return false;
            }
        }
        return true;
    }

    private @Nullable NodeSender nodeFor(int nodeId) {
        NodeAddress address = routes.to(nodeId);
        if (address == null) {
            return null;
        }
        NodeSender known = nodes.get(address);
        if (known != null) {
            return known;
        }
        NodeSender node = new NodeSender(address, settings, environment, clock::nanoTime);
        nodes.put(address, node);
        routes.connecting(address);
        node.open(links);
        return node;
    }

    // ---- time

    /** While anything waits, its age is looked at. Full batches wait for answers, not for time. */
    private void keepTicking(long nowNanos) {
        if (!active.isEmpty()) {
            boolean behind = active.stream().allMatch(partition -> partition.queue().isBehind());
            Duration delay = behind ? Gathering.TICK_MAX : gathering.tick(active.size());
            long waitedNanos = isThrottled() ? 0 : Long.MAX_VALUE; // only a look sees that end
            for (PartitionSender partition : active) {
                waitedNanos = Math.min(waitedNanos, partition.heldUpNanos(nowNanos));
            }
            ticks.arm(nowNanos + Gathering.backedOff(delay, waitedNanos).toNanos(), nowNanos);
        }
    }

    private void tick() {
        if (closed) {
            return;
        }
        long nowNanos = clock.nanoTime();
        List.copyOf(active).forEach(partition -> partition.expire(nowNanos));
        checkStalled(nowNanos);
        turn();
    }

    private void checkStalled(long nowNanos) {
        long answerMax = settings.requestTimeout().plus(ANSWER_SLACK).toNanos();
        List.copyOf(nodes.values()).forEach(node -> node.checkStalled(nowNanos, answerMax));
    }

    /** Shows each partition with a record that has waited for {@code atLeast}; on the loop. */
    CompletableFuture<Void> stalls(Duration atLeast, StallVisitor visitor) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.submit(() -> {
            long nowNanos = clock.nanoTime();
            for (PartitionSender partition : active) {
                OptionalLong since = partition.waitingSinceNanos();
                Duration lasts = Duration.ofNanos(nowNanos - since.orElse(nowNanos));
                if (since.isPresent() && lasts.compareTo(atLeast) >= 0) {
                    visitor.onStall(partition.id(), partition.obstacle(), lasts);
                }
            }
            done.complete(null);
        });
        return done;
    }

    /** Whether partial batches wait for more records. Any thread. */
    boolean isLingering() {
        return lingering;
    }

    /** Whether room comes late only as a quota says so. Any thread. */
    boolean isThrottled() {
        return clock.nanoTime() - throttledNanos < THROTTLED.toNanos();
    }

    // ---- transactions

    /** See {@link Accumulator#useIdentity}. */
    CompletableFuture<Void> useIdentity(ProducerIdentity identity) {
        return CompletableFuture.runAsync(() -> transaction.set(identity), loop::submit);
    }

    /** See {@link Accumulator#discard}. */
    void discard(RejectedException why) {
        loop.submit(() -> {
            transaction.set(null);
            long nowNanos = clock.nanoTime();
            topics.values().stream()
                    .flatMap(List::stream)
                    .toList()
                    .forEach(partition -> partition.discard(why, nowNanos));
        });
    }

    // ---- ends

    /** Sends all that was taken so far; completes when each of it is acknowledged or has failed. */
    CompletableFuture<Void> flush() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.submit(() -> {
            int[] left = {1};
            Runnable countDown =
                    () -> {
                        if (--left[0] == 0) {
                            done.complete(null);
                        }
                    };
            for (List<PartitionSender> partitions : topics.values()) {
                for (PartitionSender partition : partitions) {
                    int batches = partition.whenEachEnds(countDown);
                    left[0] += batches;
                }
            }
            countDown.run();
            stir();
        });
        return done;
    }

    /** Completes when the nodes have read what they never answer. Nothing may be sent after it. */
    CompletableFuture<Void> drain() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.submit(() -> {
            long nowNanos = clock.nanoTime();
            List.copyOf(nodes.values()).forEach(node -> node.finish(nowNanos));
            lookWhetherRead(done);
        });
        return done;
    }

    private void lookWhetherRead(CompletableFuture<Void> done) {
        checkStalled(clock.nanoTime());
        if (nodes.values().stream().anyMatch(NodeSender::isFinishing)) {
            loop.schedule(READ_PAUSE, () -> lookWhetherRead(done));
        } else {
            done.complete(null);
        }
    }

    /** Fails all that is left and ends the streams. */
    void close(RejectedException why) {
        if (closed) {
            return;
        }
        closed = true;
        identities.close();
        budget.close();
        List.copyOf(topics.keySet()).forEach(topic -> remove(topic, why));
        List.copyOf(nodes.values()).forEach(node -> node.close(why, true));
        nodes.clear();
    }

    /** What partitions and nodes tell the sender. */
    private final class Environment implements PartitionSender.Environment, NodeSender.Owner {

        @Override
        public void forget(ProducerBatch batch) {
            nodes.values().forEach(node -> node.forget(batch));
        }

        @Override
        public void fail(PartitionSender partition, ProducerBatch batch, RejectedException why) {
            batch.fail(why, budget);
        }

        @Override
        public void acknowledge(PartitionSender partition, ProducerBatch batch, long baseOffset) {
            batch.acknowledge(partition.queue().partition(), baseOffset, budget, pool);
        }

        @Override
        public void stir() {
            Sender.this.stir();
        }

        @Override
        public void ready(NodeAddress address) {
            routes.ready(address);
            Sender.this.stir();
        }

        @Override
        public void works(NodeAddress address) {
            routes.connected(address);
        }

        @Override
        public void throttled(NodeSender node, long nowNanos) {
            throttledNanos = nowNanos;
            RejectedException why =
                    new RejectedException(
                            ErrorCode.QUOTA_EXCEEDED,
                            "this client exceeds its quota and is throttled by " + node.address());
            for (PartitionSender partition : active) {
                if (node.address().equals(routes.to(partition.leader().nodeId()))) {
                    partition.throttled(nowNanos, why);
                }
            }
        }

        @Override
        public void closed(NodeSender node, boolean usable) {
            nodes.remove(node.address(), node);
            if (!usable) {
                routes.failed(node.address());
            }
            Sender.this.stir();
        }
    }
}
