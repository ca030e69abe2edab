package io.kq.mirror.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.metadata.image.TopicImage;
import io.kq.mirror.fetch.CopiedSchemas;
import io.kq.mirror.fetch.SchemaGate;
import io.kq.mirror.schemas.SchemaLoop;
import io.kq.mirror.sync.Leaders;
import io.kq.mirror.sync.Target;
import io.kq.mirror.work.Cancellation;
import io.kq.mirror.work.Task;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.BatchBytes;
import io.kq.schema.WireFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real loops and commands of a mirror on one thread, and stands in for its fetchers. A
 * record such as {@code word#7} starts with the schema id 7, and {@code name@7} has it in the
 * header {@code name}.
 */
final class SimulatedMirror implements Leaders {
    static final String NAME = "simulated";

    /** The partitions that the source refuses to serve. */
    final Set<TopicPartition> denied = new HashSet<>();

    private final SimulatedCluster source;
    private final SimulatedCluster local;
    private final Target target;
    private final Map<TopicPartition, SchemaGate> gates = new HashMap<>();
    private LinkStatus status = new LinkStatus();
    private @Nullable Loops loops;

    private record Loops(MirrorLink link, SyncLoop sync, SchemaLoop schemas) {}

    SimulatedMirror(SimulatedCluster source, SimulatedCluster local) {
        this(NAME, source, local);
    }

    SimulatedMirror(String name, SimulatedCluster source, SimulatedCluster local) {
        this.source = source;
        this.local = local;
        this.target = new Target(local, this, name, new Cancellation());
        local.connect(source, this::fetchAll);
    }

    MirrorTask run(MirrorCommand command) {
        return MirrorControl.dispatch(
                new Job(local.newRequestId(), new Task(), target, source.asSource, status),
                command);
    }

    MirrorTask verify(String... accepted) {
        return run(new MirrorCommand.Verify(List.of(), List.of(accepted)));
    }

    MirrorTask promote(boolean fence, String... accepted) {
        return run(
                new MirrorCommand.Promote(
                        List.of(), fence, Duration.ofSeconds(5), List.of(accepted)));
    }

    MirrorTask failOver() {
        return run(new MirrorCommand.Failover(List.of(), Duration.ofSeconds(5)));
    }

    LinkStatus status() {
        return status;
    }

    void changeController() {
        status = new LinkStatus();
        loops = null;
    }

    /** One round of the periodic sync. */
    void sync() {
        loops().ifPresent(running -> local.clock().advance(running.sync().step()));
    }

    void pollSchemas() {
        loops().filter(running -> SchemaLoop.isNeeded(running.link()))
                .ifPresent(running -> local.clock().advance(running.schemas().step()));
    }

    private Optional<Loops> loops() {
        MirrorLink link = local.image().mirrors().link(target.mirror()).orElse(null);
        if (link == null) {
            return Optional.empty();
        }
        if (loops == null || !loops.link().equals(link)) {
            loops =
                    new Loops(
                            link,
                            new SyncLoop(target, link, status),
                            new SchemaLoop(target, status.schemas()));
        }
        return Optional.of(loops);
    }

    /** Also copies the records that wait for a poll of the registry. */
    void fetchAllAfterPoll() {
        fetchAll();
        local.clock().advance(Duration.ofMillis(1));
        pollSchemas();
        fetchAll();
    }

    void fetchAll() {
        Target.partitionsOf(target.topics()).forEach(this::fetch);
    }

    void fetch(TopicPartition partition) {
        if (state(partition) != MirrorPartition.State.COPYING) {
            return;
        }
        List<String> original = source.log(partition);
        List<String> copy = local.log(partition);
        SchemaGate gate = gates.computeIfAbsent(partition, first -> new SchemaGate(1 << 20));
        CopiedSchemas schemas = copiedSchemas(gate.awaitedId());
        if (gate.tryOpen(schemas, target.nanoTime())) {
            List<BatchBytes> batches =
                    IntStream.range(copy.size(), original.size())
                            .mapToObj(offset -> batch(offset, original.get(offset)))
                            .toList();
            int count =
                    gate.admit(batches, copy.size(), original.size(), schemas, target.nanoTime())
                            .size();
            copy.addAll(original.subList(copy.size(), copy.size() + count));
        }
    }

    private CopiedSchemas copiedSchemas(OptionalInt awaitedId) {
        if (!target.isUpgraded() || !SchemaLoop.isNeeded(target.link())) {
            return CopiedSchemas.NOT_REQUIRED;
        }
        return new CopiedSchemas(
                true,
                id -> local.registry().state().definition(id).isPresent(),
                status.schemas().pollAge(local.clock(), awaitedId).stream()
                        .mapToLong(age -> target.nanoTime() - age.toNanos())
                        .findAny());
    }

    private static BatchBytes batch(long offset, String record) {
        int mark = record.indexOf('#');
        byte[] value = record.getBytes(UTF_8);
        if (mark >= 0) {
            value = WireFormat.frame(Integer.parseInt(record.substring(mark + 1)), value);
        }
        String[] header = record.split("@", -1);
        Header[] headers =
                header.length == 1
                        ? new Header[0]
                        : new Header[] {
                            new RecordHeader(
                                    header[0],
                                    WireFormat.frame(Integer.parseInt(header[1]), new byte[0]))
                        };
        return BatchBytes.of(
                MemoryRecords.withRecords(
                                offset, Compression.NONE, new SimpleRecord(1, null, value, headers))
                        .buffer());
    }

    boolean hasDiverged(TopicPartition partition) {
        return Collections.indexOfSubList(source.log(partition), local.log(partition)) != 0;
    }

    private boolean isOrphan(TopicPartition partition) {
        return source.image().topic(partition.topic()).isEmpty();
    }

    private MirrorPartition.State state(TopicPartition partition) {
        TopicImage topic = local.topic(partition.topic());
        if (!topic.isReadOnly()) {
            return MirrorPartition.State.PROMOTED;
        }
        if (topic.mirror().orElseThrow().state() != MirroredTopic.State.MIRRORING) {
            return MirrorPartition.State.SEALED;
        }
        if (denied.contains(partition) || isOrphan(partition) || hasDiverged(partition)) {
            return MirrorPartition.State.STOPPED;
        }
        return source.asSource.isReachable()
                ? MirrorPartition.State.COPYING
                : MirrorPartition.State.RETRYING;
    }

    @Override
    public CompletableFuture<List<MirrorPartition>> describe(
            int nodeId, List<String> topics, long metadataIndex) {
        List<MirrorPartition> reports = new ArrayList<>();
        for (TopicPartition one : Target.partitionsOf(topics.stream().map(local::topic).toList())) {
            long end = local.log(one).size();
            MirrorPartition.State state = state(one);
            reports.add(
                    new MirrorPartition(
                            one,
                            state,
                            end,
                            end,
                            -1,
                            0,
                            state == MirrorPartition.State.STOPPED ? "It cannot continue." : ""));
        }
        return CompletableFuture.completedFuture(reports);
    }

    /** A copy that differs has stopped already. */
    @Override
    public CompletableFuture<MirrorTask> compare(
            int nodeId, UUID taskId, String mirror, List<MirrorPartition> partitions) {
        return CompletableFuture.completedFuture(MirrorTask.finished(""));
    }
}
