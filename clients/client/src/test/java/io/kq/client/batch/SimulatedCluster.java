package io.kq.client.batch;

import io.kq.client.metadata.ClusterSnapshot;
import io.kq.client.metadata.MetadataFeed;
import io.kq.client.metadata.NodeAddress;
import io.kq.client.metadata.PartitionLeader;
import io.kq.client.metadata.TopicView;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Three nodes in one thread: produce streams and the metadata stream, with delays and faults drawn
 * from a seed. What a node has taken it answers after a delay, unless the stream breaks before.
 */
final class SimulatedCluster implements ProduceLinks, ProducerIds, MetadataFeed {

    static final String TOPIC = "t";
    private static final UUID TOPIC_ID = new UUID(7, 7);
    private static final int NODES = 3;

    /** What the fields beside a batch take on the wire, about. */
    private static final int HEAD_BYTES = 40;

    /** Chances of faults, in parts of a thousand. */
    record Faults(int linkBreak, int refusal, int lostAnswer, int leaderMove, int idRefusal) {
        static final Faults NONE = new Faults(0, 0, 0, 0, 0);
    }

    private final ManualClock clock;
    private final ManualEventLoop loop;
    private final RandomSource random;
    private final SimulatedLog[] logs;
    private final int[] leaders;
    private final List<Link> links = new ArrayList<>();
    private final List<MetadataFeed.Listener> watchers = new ArrayList<>();
    private final boolean[] down = new boolean[NODES];
    private Faults faults = Faults.NONE;
    private int version;
    private int epoch;
    private long nextProducerId = 1000;
    private int messageBytesMax = Integer.MAX_VALUE;
    private int bytesPerSecond = Integer.MAX_VALUE;
    private int streams;
    private int largestMessageBytes;
    private boolean silent;
    private boolean withholdsResponses;
    private boolean deleted;
    private boolean hidden;
    private short firstProducerEpoch;
    private int delayedPerMille;
    private final List<OutgoingBatch> delayed = new ArrayList<>();

    SimulatedCluster(ManualClock clock, ManualEventLoop loop, RandomSource random, int partitions) {
        this.clock = clock;
        this.loop = loop;
        this.random = random;
        this.logs = new SimulatedLog[partitions];
        this.leaders = new int[partitions];
        for (int i = 0; i < partitions; i++) {
            logs[i] = new SimulatedLog();
            leaders[i] = i % NODES;
        }
    }

    void setFaults(Faults now) {
        faults = now;
    }

    void setMessageBytesMax(int bytes) {
        messageBytesMax = bytes;
    }

    /** What each node reads of each stream, from now on. */
    void setQuota(int rate) {
        bytesPerSecond = rate;
    }

    /** No stream is ended any more by its node. */
    void setSilent() {
        silent = true;
    }

    /** Leaders keep appending batches but do not respond to them. */
    void withholdResponses() {
        withholdsResponses = true;
    }

    /** From now on, nodes keep this share of the batches until {@link #deliverDelayed}. */
    void delayBatches(int perMille) {
        delayedPerMille = perMille;
    }

    /** Forwards them to the current leaders, in any order. Nobody gets the responses. */
    void deliverDelayed() {
        while (!delayed.isEmpty()) {
            OutgoingBatch batch = delayed.remove(random.nextInt(delayed.size()));
            if (batch.bytes().remaining() <= messageBytesMax) {
                logs[batch.partition()].appendIfValid(batch.bytes());
            }
        }
    }

    int delayedCount() {
        return delayed.size();
    }

    /** The next producer id comes with this epoch, as if it had been in use for long. */
    void setFirstProducerEpoch(int producerEpoch) {
        firstProducerEpoch = (short) producerEpoch;
    }

    /** Produce streams that were ever opened. */
    int streamCount() {
        return streams;
    }

    SimulatedLog log(int partition) {
        return logs[partition];
    }

    long producerIdsGiven() {
        return nextProducerId - 1000;
    }

    static NodeAddress address(int node) {
        return new NodeAddress("node" + node, 9092);
    }

    // ---- metadata

    private ClusterSnapshot snapshot() {
        List<PartitionLeader> now =
                IntStream.range(0, leaders.length)
                        .mapToObj(p ->
                                leaders[p] < 0
                                        ? PartitionLeader.NONE
                                        : new PartitionLeader(leaders[p], epoch))
                        .toList();
        return ClusterSnapshot.of(
                "cluster",
                version,
                Map.of(0, address(0), 1, address(1), 2, address(2)),
                deleted ? List.of() : List.of(new TopicView(TOPIC, TOPIC_ID, now, List.of(), 0)),
                List.of());
    }

    @Override
    public Subscription watch(
            NodeAddress node, Set<String> topics, MetadataFeed.Listener listener) {
        watchers.add(listener);
        later(() -> tell(listener));
        return () -> watchers.remove(listener);
    }

    private void tell(MetadataFeed.Listener listener) {
        if (watchers.contains(listener)) {
            listener.onSnapshot(snapshot());
        }
    }

    /** Clients hear of it some time later. */
    void moveLeader(int partition, int to) {
        leaders[partition] = to;
        epoch++;
        changed();
    }

    /** From now on this client may not see it; nobody tells it so but who refuses. */
    void hideTopic() {
        hidden = true;
    }

    /** Clients hear of it some time later. */
    void deleteTopic() {
        deleted = true;
        changed();
    }

    /** The topic is back with its id and its logs, as after a revoked ACL is granted again. */
    void showTopicAgain() {
        deleted = false;
        changed();
    }

    private void changed() {
        version++;
        List.copyOf(watchers).forEach(each -> later(() -> tell(each)));
    }

    // ---- nodes

    /** Breaks all streams of a node; while it is down, new ones fail. */
    void setDown(int node, boolean isDown) {
        down[node] = isDown;
        if (isDown) {
            List.copyOf(links).stream()
                    .filter(link -> link.node == node)
                    .forEach(link -> link.breakNow());
        }
    }

    @Override
    public CompletableFuture<ProducerIdentity> next() {
        CompletableFuture<ProducerIdentity> result = new CompletableFuture<>();
        later(() -> {
            if (chance(faults.idRefusal())) {
                result.completeExceptionally(
                        new RejectedException(ErrorCode.QUORUM_LOST, "no quorum"));
            } else {
                result.complete(new ProducerIdentity(nextProducerId++, firstProducerEpoch));
                firstProducerEpoch = 0;
            }
        });
        return result;
    }

    @Override
    public ProduceLink open(NodeAddress node, ProduceLink.Listener listener) {
        int id = Integer.parseInt(node.host().substring(4));
        Link link = new Link(id, listener);
        links.add(link);
        streams++;
        later(link::connect);
        return link;
    }

    private void later(Runnable task) {
        loop.schedule(Duration.ofMillis(random.nextInt(8)), task);
    }

    private boolean chance(int perMille) {
        return random.nextInt(1000) < perMille;
    }

    private final class Link implements ProduceLink {

        private final int node;
        private final ProduceLink.Listener listener;
        private boolean ready;
        private boolean over;

        /** Deliveries of a stream keep their order: none comes before the one sent before it. */
        private long dueNanos = clock.nanoTime();

        Link(int node, ProduceLink.Listener listener) {
            this.node = node;
            this.listener = listener;
        }

        private void connect() {
            if (over) {
                return;
            }
            if (down[node]) {
                end(false);
            } else {
                ready = true;
                listener.onReady();
            }
        }

        private void end(boolean wasReady) {
            over = true;
            links.remove(this);
            listener.onClosed(
                    wasReady, new RejectedException(ErrorCode.UNREACHABLE, "connection lost"));
        }

        private void breakNow() {
            if (!over) {
                end(ready);
            }
        }

        @Override
        public boolean isReady() {
            return ready && !over;
        }

        @Override
        public void finish() {
            inOrder(() -> {
                if (!over && !silent) {
                    end(true);
                }
            });
        }

        @Override
        public void close() {
            over = true;
            links.remove(this);
        }

        @Override
        public void send(List<OutgoingBatch> batches) {
            if (!isReady()) {
                throw new IllegalStateException("sent when not ready");
            }
            int bytes = batches.stream().mapToInt(b -> b.bytes().remaining() + HEAD_BYTES).sum();
            largestMessageBytes = Math.max(largestMessageBytes, bytes);
            List<OutgoingBatch> copies = new ArrayList<>();
            for (OutgoingBatch each : batches) {
                ByteBuffer copy = ByteBuffer.allocate(each.bytes().remaining());
                copy.put(each.bytes().duplicate()).flip();
                copies.add(
                        new OutgoingBatch(
                                each.correlationId(),
                                each.topic(),
                                each.topicId(),
                                each.partition(),
                                copy,
                                each.hasDeliveryTime()));
            }
            inOrder(() -> {
                copies.forEach(this::arrive);
                copies.forEach(each -> owe(each.bytes().capacity()));
                tellIfThrottled();
            });
        }

        /** What comes next is read when this is paid for. */
        private void owe(int bytes) {
            dueNanos =
                    Math.max(dueNanos, clock.nanoTime()) + bytes * 1_000_000_000L / bytesPerSecond;
        }

        private void tellIfThrottled() {
            long restNanos = dueNanos - clock.nanoTime();
            if (restNanos > 1_000_000_000L && !over) {
                listener.onThrottled(Duration.ofNanos(restNanos));
                loop.schedule(Duration.ofSeconds(1), this::tellIfThrottled);
            }
        }

        /** Runs after a delay, after all that was scheduled here before. */
        private void inOrder(Runnable task) {
            long nowNanos = clock.nanoTime();
            dueNanos = Math.max(dueNanos, nowNanos + random.nextInt(4) * 1_000_000L);
            loop.schedule(Duration.ofNanos(dueNanos - nowNanos), task);
        }

        private void arrive(OutgoingBatch batch) {
            // What was on its way arrives even if the client has given the stream up, unless the
            // node had not read it by then.
            if (down[node] || (over && bytesPerSecond < Integer.MAX_VALUE)) {
                return;
            }
            if (delayedPerMille > 0 && chance(delayedPerMille)) {
                delayed.add(batch);
                return;
            }
            if (chance(faults.linkBreak())) {
                breakNow();
                if (random.nextInt(2) == 0) {
                    return;
                }
            }
            if (chance(faults.leaderMove())) {
                moveLeader(batch.partition(), random.nextInt(NODES));
            }
            Runnable answer = answer(batch);
            if (chance(faults.lostAnswer())) {
                breakNow();
            }
            inOrder(() -> {
                if (!over && !withholdsResponses) {
                    answer.run();
                }
            });
        }

        private Runnable answer(OutgoingBatch batch) {
            long id = batch.correlationId();
            if (batch.bytes().remaining() > messageBytesMax) {
                return refusal(id, new RejectedException(ErrorCode.MESSAGE_TOO_LARGE, "large"));
            }
            if (deleted) {
                return refusal(id, unknownTopic());
            }
            if (hidden) {
                return refusal(id, unknownTopic().with("principal", "User:eve"));
            }
            if (leaders[batch.partition()] != node) {
                return refusal(id, new RejectedException(ErrorCode.NOT_LEADER, "not me"));
            }
            if (chance(faults.refusal())) {
                return refusal(id, passing());
            }
            try {
                SimulatedLog.Outcome outcome = logs[batch.partition()].append(batch.bytes());
                if (chance(faults.refusal())) {
                    return refusal(
                            id,
                            new RejectedException(
                                    ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                                    "too few",
                                    false,
                                    Map.of()));
                }
                return () -> listener.onAccepted(id, outcome.baseOffset(), outcome.duplicate());
            } catch (RejectedException refused) {
                return refusal(id, refused);
            }
        }

        /** Too few replicas; or the node has not heard of the topic yet, which others know. */
        private RejectedException passing() {
            return random.nextInt(2) == 0
                    ? new RejectedException(ErrorCode.NOT_ENOUGH_REPLICAS, "too few")
                    : unknownTopic();
        }

        private static RejectedException unknownTopic() {
            return new RejectedException(ErrorCode.TOPIC_NOT_FOUND, "there is no topic");
        }

        private Runnable refusal(long id, RejectedException why) {
            return () -> listener.onRefused(id, why);
        }
    }

    int largestMessageBytes() {
        return largestMessageBytes;
    }
}
