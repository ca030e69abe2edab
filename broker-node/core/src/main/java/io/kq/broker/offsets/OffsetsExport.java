package io.kq.broker.offsets;

import io.kq.broker.partition.PartitionRegistry;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.image.MetadataDelta;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.OffsetsTopic;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link ShardExport} for each shard that this node coordinates. Until the offsets topic
 * exists it has no thread and observes no commits. Any thread.
 */
public final class OffsetsExport implements MetadataSource.MetadataSubscriber, AutoCloseable {

    /** How soon a new coordinator begins to export. */
    private static final Duration TICK = Duration.ofMillis(200);

    /**
     * What the export needs from its node.
     *
     * @param coordinators those of the shards that this node stores, by shard
     * @param remote the partitions that another node leads, by its id
     * @param newLoop called at most once
     */
    public record Host(
            int nodeId,
            MetadataSource metadata,
            IntFunction<Optional<CoordinatorLoop>> coordinators,
            PartitionRegistry partitions,
            IntFunction<OffsetsLog> remote,
            Supplier<EventLoop> newLoop,
            Clock clock) {}

    private record Running(CoordinatorLoop coordinator, ShardExport export) {}

    private final Host host;
    private final OffsetsLog led;

    /** By shard. Loop thread only. */
    private final Map<Integer, Running> running = new HashMap<>();

    /** Null until the topic exists. Written under the lock of this. */
    private volatile @Nullable EventLoop loop;

    /** Guarded by this. */
    private boolean closed;

    /** Subscribe it to the metadata. */
    public OffsetsExport(Host host) {
        this.host = host;
        this.led =
                new LeaderOffsetsLog(
                        host.partitions(), host.metadata()::image, this::execute, host.clock());
    }

    /** The partitions that this node leads, for the coordinators on other nodes. */
    public OffsetsLog led() {
        return led;
    }

    private void execute(Runnable task) {
        EventLoop started = loop;
        if (started == null) {
            throw new RejectedException(
                    ErrorCode.NOT_READY, "This node does not know " + OffsetsTopic.NAME + " yet.");
        }
        started.submit(task);
    }

    @Override
    public void onUpdate(MetadataDelta delta) {
        if (loop == null) {
            delta.after()
                    .topic(OffsetsTopic.NAME)
                    .filter(TopicImage::internal)
                    .ifPresent(topic -> start(topic.partitions().size()));
        }
    }

    private synchronized void start(int shardCount) {
        if (closed) {
            return;
        }
        EventLoop started = host.newLoop().get();
        loop = started;
        ShardExport.Environment environment =
                new ShardExport.Environment(
                        host.nodeId(),
                        new RoutedLog(),
                        id -> host.metadata().image().topic(id).map(TopicImage::name),
                        started,
                        host.clock());
        started.submit(() -> tick(shardCount, environment));
    }

    private void tick(int shardCount, ShardExport.Environment environment) {
        for (int shard = 0; shard < shardCount; shard++) {
            follow(shard, environment);
        }
        running.values().forEach(one -> one.export().tick());
        environment.loop().schedule(TICK, () -> tick(shardCount, environment));
    }

    /** Starts or stops the shard's export, as its coordinator has. */
    private void follow(int shard, ShardExport.Environment environment) {
        CoordinatorLoop active =
                host.coordinators().apply(shard).filter(CoordinatorLoop::isActive).orElse(null);
        Running present = running.get(shard);
        if (present != null && !present.coordinator().equals(active)) {
            present.coordinator().observe(batch -> {});
            present.export().close();
            running.remove(shard);
        }
        if (active != null && !running.containsKey(shard)) {
            ShardExport export = new ShardExport(shard, active::committed, environment);
            active.observe(export::onApplied);
            running.put(shard, new Running(active, export));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        EventLoop started = loop;
        if (started != null) {
            started.close();
        }
    }

    /** Sends each call to the partition's leader. */
    private final class RoutedLog implements OffsetsLog {

        @Override
        public CompletableFuture<Page> read(int partition, long offset) {
            return atLeader(partition, log -> log.read(partition, offset));
        }

        @Override
        public CompletableFuture<Long> append(
                int partition, int coordinatorId, long endOffset, byte[] batch) {
            return atLeader(
                    partition, log -> log.append(partition, coordinatorId, endOffset, batch));
        }

        private <T> CompletableFuture<T> atLeader(
                int partition, Function<OffsetsLog, CompletableFuture<T>> call) {
            int leader =
                    host.metadata()
                            .image()
                            .topic(OffsetsTopic.NAME)
                            .map(topic -> topic.partitions().get(partition).leader())
                            .orElse(-1);
            if (leader < 0) {
                return CompletableFuture.failedFuture(
                        new RejectedException(ErrorCode.NO_LEADER, "The partition has no leader."));
            }
            return call.apply(leader == host.nodeId() ? led : host.remote().apply(leader));
        }
    }
}
