package io.kq.broker.restore;

import io.kq.broker.backup.CutSource;
import io.kq.log.remote.MemoryObjectStore;
import io.kq.metadata.completion.CommitGate;
import io.kq.metadata.completion.CutStep;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.FeatureLevel;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.FeatureLevelChanged;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Group;
import io.kq.protocol.backup.ClusterBackup.Offset;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.tier.TierMode;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Applications that keep working during every request of a cut. A connector writes orders and then
 * its offset; a queue worker copies them; and two transactional stages, each with a real {@link
 * CommitGate}, pass them on. Coordinators fail over, and one partition has unclean elections.
 */
final class PointWorld implements CutSource {

    /** A defect that the checks must find. */
    enum Bug {
        NONE,
        COMMITS_IGNORE_THE_HOLD,
        HOLD_IGNORES_MARKERS_IN_FLIGHT,
        BROKEN_HOLD_COUNTS,
        GROUPS_NOT_READ_AGAIN,
        ENDS_BEFORE_GROUPS,
        CONNECTOR_OFFSETS_READ_LATE,
        CONNECTOR_OFFSETS_UNRECOGNIZED,
        ELECTION_UNNOTICED,
        OLD_FOOTERS_DECIDE
    }

    final MemoryObjectStore store = new MemoryObjectStore();
    final ManualClock clock = new ManualClock();
    final ModelLog orders = new ModelLog("orders", 0);
    final ModelLog sourceOffsets = new ModelLog("progress", 1);
    final ModelLog invoices = new ModelLog("invoices", 2);
    final ModelLog changelog = new ModelLog("changelog", 3);
    final ModelLog letters = new ModelLog("letters", 4);
    final ModelLog jobs = new ModelLog("jobs", 5);
    final ModelLog lossy = new ModelLog("lossy", 6);
    final List<ModelLog> logs =
            List.of(orders, sourceOffsets, invoices, changelog, letters, jobs, lossy);

    /** What {@link #lossy} had when the last cut read its end. */
    List<Long> lossyAtCut = List.of();

    private final RandomSource random;
    private final Bug bug;
    private final boolean ordersAreCompacted;

    /** As if the connector copied another cluster's offsets topic. */
    private final boolean ordersHaveOffsetKeys;

    private final ManualEventLoop loop = new ManualEventLoop(clock);
    private final List<Stage> stages =
            List.of(
                    new Stage("billing", 1, orders, List.of(invoices, changelog)),
                    new Stage("mailing", 2, invoices, List.of(letters)));
    private long jobsBeforeGroups;
    private boolean cutting;

    /** An exactly-once application with its coordinator. */
    private final class Stage {
        final String group;
        final long producerId;
        final ModelLog input;
        final List<ModelLog> outputs;
        final List<Runnable> markers = new ArrayList<>();
        CommitGate gate = new CommitGate(loop);
        int committed;
        int position;
        boolean committing;
        boolean admitted;

        Stage(String group, long producerId, ModelLog input, List<ModelLog> outputs) {
            this.group = group;
            this.producerId = producerId;
            this.input = input;
            this.outputs = outputs;
        }

        void step() {
            if (!markers.isEmpty()) {
                if (admitted) {
                    markers.remove(random.nextInt(markers.size())).run();
                }
                if (markers.isEmpty()) {
                    gate.onDelivered(group);
                }
            } else if (position > committed && random.nextInt(3) == 0) {
                end(random.nextInt(5) > 0);
            } else {
                int to = Math.min(input.stableEnd(), position + 3);
                input.committed(position, to)
                        .forEach(number -> outputs.forEach(log -> log.append(producerId, number)));
                position = to;
            }
        }

        void end(boolean commit) {
            committing = commit;
            position = commit ? position : committed;
            outputs.forEach(log -> markers.add(() -> log.mark(producerId, commit)));
            markers.add(() -> committed = position);
            admit();
        }

        void admit() {
            admitted = !committing || bug == Bug.COMMITS_IGNORE_THE_HOLD;
            CommitGate asked = gate;
            if (committing) {
                gate.admit(
                        group,
                        Set.of(group),
                        () -> {
                            admitted |= asked == gate;
                            if (bug == Bug.HOLD_IGNORES_MARKERS_IN_FLIGHT || markers.isEmpty()) {
                                asked.onDelivered(group);
                            }
                        });
            }
        }

        void failOver() {
            CommitGate deposed = gate;
            gate = new CommitGate(loop);
            deposed.open();
            if (!markers.isEmpty()) {
                admit();
            }
        }
    }

    PointWorld(RandomSource random, Bug bug) {
        this.random = random;
        this.bug = bug;
        this.ordersAreCompacted = random.nextInt(2) == 0;
        this.ordersHaveOffsetKeys = random.nextInt(2) == 0;
    }

    /** A few random events. */
    void run() {
        for (int left = 1 + random.nextInt(6); left > 0; left--) {
            event(random.nextInt(200));
            clock.advance(Duration.ofMillis(random.nextInt(150) == 0 ? 600 : 3));
            loop.runDue();
        }
    }

    private void event(int pick) {
        if (pick < 20) {
            orders.append(ModelLog.NO_PRODUCER, orders.batches.size());
            sourceOffsets.append(ModelLog.NO_PRODUCER, orders.batches.size());
        } else if (pick < 35 && jobs.batches.size() < orders.batches.size()) {
            jobs.append(ModelLog.NO_PRODUCER, jobs.batches.size());
        } else if (pick < 140) {
            stages.get(pick % 2).step();
        } else if (pick < 155) {
            lossy.append(ModelLog.NO_PRODUCER, random.nextInt(1_000_000));
        } else if (pick == 155) {
            lossy.batches.subList((int) lossy.pointer.endOffset(), lossy.batches.size()).clear();
            lossy.epoch += bug == Bug.ELECTION_UNNOTICED ? 0 : 1;
        } else if (pick == 156) {
            stages.get(random.nextInt(2)).failOver();
        } else {
            try {
                logs.get(random.nextInt(logs.size())).upload(store, 1 + random.nextInt(20));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public MetadataImage image() {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new ClusterCreated("old", 1, 1, 0));
        records.add(new FeatureLevelChanged(FeatureLevel.METADATA, FeatureLevel.METADATA_0_4));
        records.add(
                new BrokerConfigChanged(
                        BrokerConfigChanged.ALL, TierMode.BACKUP_SETTING, Optional.of("true")));
        for (ModelLog log : logs) {
            boolean compacted =
                    log == changelog
                            || (log == orders && ordersAreCompacted)
                            || (log == sourceOffsets && bug != Bug.CONNECTOR_OFFSETS_READ_LATE);
            PartitionState state =
                    new PartitionState(List.of(0), List.of(0), List.of(), 0, log.epoch, 0);
            records.add(
                    new TopicCreated(
                            log.id().topicId(),
                            log.topic,
                            List.of(state),
                            compacted ? Map.of("cleanup.policy", "compact") : Map.of(),
                            false,
                            1));
            records.add(new TierChanged(new TierFact.Pointer(log.id(), log.pointer)));
        }
        return ImageRecords.restore(records, 1, 1);
    }

    @Override
    public Set<String> coordinate(CutStep step) {
        cutting = step.phase() == CutStep.Phase.HOLD;
        List<CompletableFuture<Set<String>>> replies = new ArrayList<>();
        for (Stage stage : stages) {
            run();
            replies.add(stage.gate.take(step));
        }
        Set<String> groups = new HashSet<>();
        for (CompletableFuture<Set<String>> reply : replies) {
            while (!reply.isDone()) {
                run();
            }
            if (!reply.isCompletedExceptionally()) {
                groups.addAll(reply.join());
            } else if (bug != Bug.BROKEN_HOLD_COUNTS || step.phase() != CutStep.Phase.RELEASE) {
                throw new RejectedException(ErrorCode.FAILED_PRECONDITION, "a gate has failed");
            }
        }
        return bug == Bug.GROUPS_NOT_READ_AGAIN ? Set.of() : groups;
    }

    @Override
    public List<Group> groups() {
        jobsBeforeGroups = jobs.batches.size();
        List<Group> groups = new ArrayList<>(consumerGroups(Set.of("billing", "mailing")));
        groups.add(
                Group.share(
                        "workers",
                        Map.of(
                                orders.id(),
                                new ClusterBackup.ShareOffset(jobs.batches.size(), 0))));
        return groups;
    }

    @Override
    public List<Group> consumerGroups(Set<String> ids) {
        List<Group> groups = new ArrayList<>();
        for (Stage stage : stages) {
            run();
            if (ids.contains(stage.group)) {
                groups.add(
                        new Group(
                                stage.group,
                                Map.of(stage.input.id(), new Offset(stage.committed, 0, "", 0))));
            }
        }
        return groups;
    }

    @Override
    public Map<TopicIdPartition, Long> logStarts(List<TopicIdPartition> partitions) {
        return partitions.stream().collect(Collectors.toMap(id -> id, id -> 0L));
    }

    @Override
    public Map<TopicIdPartition, Long> logEnds(List<TopicIdPartition> partitions) {
        Map<TopicIdPartition, Long> ends = new HashMap<>();
        for (ModelLog log : logs) {
            if (partitions.contains(log.id())) {
                run();
                ends.put(
                        log.id(),
                        log == jobs && bug == Bug.ENDS_BEFORE_GROUPS
                                ? jobsBeforeGroups
                                : log.batches.size());
                if (log == lossy && cutting) {
                    lossyAtCut = log.committed(0, log.batches.size());
                }
            }
        }
        return ends;
    }

    @Override
    public Optional<RecordKey> firstKey(TopicIdPartition partition, long offset, long endOffset) {
        run();
        boolean isOffset =
                partition.equals(orders.id())
                        ? ordersHaveOffsetKeys
                        : partition.equals(sourceOffsets.id())
                                && bug != Bug.CONNECTOR_OFFSETS_UNRECOGNIZED;
        String key = isOffset ? "[\"shop\",{\"table\":\"orders\"}]" : "[\"shop\",7]";
        return Optional.of(new RecordKey(key, true));
    }

    @Override
    public List<RegistryRecord> schemas() {
        return List.of();
    }
}
