package io.kq.mirror.sync;

import static java.util.Objects.requireNonNull;

import io.kq.broker.request.group.NamedPartition;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.mirror.local.LocalGroups;
import io.kq.mirror.source.SourceAdmin;
import io.kq.mirror.source.SourceGroup;
import io.kq.protocol.OffsetRanges;
import io.kq.protocol.SharePosition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorSelection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Copies the positions of share groups. */
record QueueSync(Round round) {

    /** Must precede the reading of the source's ends, as the offsets do. */
    List<SourceGroup> withFinishedJobs(List<SourceGroup> groups) {
        return round.target().isUpgraded()
                ? round.source().withFinishedJobs(groups, this::reportUnread)
                : groups;
    }

    private void reportUnread(String id, String reason) {
        round.report()
                .differs(
                        Deviation.JOBS,
                        id,
                        "Share group '"
                                + id
                                + "' would repeat the jobs after its start offset, because the"
                                + " source did not tell over gRPC which are finished: "
                                + reason);
    }

    /**
     * A start offset does not show who has moved it, so it only moves forward. The finished jobs
     * after it follow the source.
     *
     * @param ends of the copies
     */
    void advance(SourceGroup group, List<CopiedOffset> wanted, Map<TopicPartition, Long> ends) {
        new AssumedSkips(round).recordBefore(wanted);

        String id = group.id();
        LocalGroups groups = round.local().groups();
        Map<NamedPartition, SharePosition> local = groups.queuePositions(id);
        Map<NamedPartition, SharePosition> due = new TreeMap<>();
        for (CopiedOffset one : wanted) {
            if (!one.topic().isReadOnly()) {
                continue;
            }
            SharePosition here = local.getOrDefault(one.partition(), SharePosition.at(-1));
            long start = here.startOffset();
            TopicPartition partition =
                    new TopicPartition(one.partition().topic(), one.partition().partition());
            Optional<OffsetRanges> finished =
                    requireNonNull(group.positions().get(partition))
                            .finished()
                            .map(all -> all.within(0, ends.getOrDefault(partition, 0L)));
            OffsetRanges known = finished.orElse(OffsetRanges.NONE);
            if (start > one.offset() && start > known.skip(sourceStart(one.partition()))) {
                round.report()
                        .differs(
                                GroupSync.positionConflict(
                                        id, one.partition(), start, one.offset()));
                continue;
            }
            SharePosition there = new SharePosition(Math.max(start, one.offset()), known);
            // Being ahead is no difference: this leader finishes markers that the source has yet to
            // read.
            boolean exact = finished.isPresent() && round.mode() == Round.Mode.APPLY;
            if (!there.equals(exact ? here : here.intersection(there))) {
                due.put(one.partition(), there);
            }
        }
        if (!due.isEmpty() && round.mode() == Round.Mode.APPLY) {
            awaitSkips(id, due);
        }
        if (!due.isEmpty()) {
            round.change(
                    "The position of share group '" + id + "'", () -> groups.resetQueue(id, due));
        }
    }

    /**
     * A position gives up the jobs before it, unless the topic records that they were skipped. The
     * source records that before the position exists, so this later read shows it.
     */
    private void awaitSkips(String id, Map<NamedPartition, SharePosition> due) {
        if (round.skips(MirrorSelection.Part.TOPIC_CONFIGS)
                || !round.image().cluster().supports(Capability.RECORDED_JOB_HOLDS)) {
            return;
        }
        Map<String, SourceAdmin.Configs> source =
                round.source()
                        .admin()
                        .topicConfigs(
                                due.keySet().stream()
                                        .map(NamedPartition::topic)
                                        .distinct()
                                        .toList(),
                                round.report()::differs);
        for (NamedPartition partition : List.copyOf(due.keySet())) {
            SourceAdmin.Configs there = source.get(partition.topic());
            Map<String, String> here =
                    round.image()
                            .topic(partition.topic())
                            .map(TopicImage::configs)
                            .orElse(Map.of());
            if (there == null || !hasSkips(here, there.values(), partition.partition())) {
                due.remove(partition);
                round.report()
                        .differs(
                                "The position of share group '"
                                        + id
                                        + "' in "
                                        + partition
                                        + " waits until the topic's configs are copied.");
            }
        }
    }

    /** Whether a copy's configs record all skipped jobs that those of the source do. */
    static boolean hasSkips(Map<String, String> copy, Map<String, String> source, int partition) {
        return skippedEnd(copy, partition) >= skippedEnd(source, partition);
    }

    private static long skippedEnd(Map<String, String> configs, int partition) {
        return JobHolders.parse(TopicConfig.SHARE_RETENTION_HOLDERS.text(configs))
                .map(holders -> holders.skippedEnd(partition))
                .orElse(0L);
    }

    /** Retention moves a queue's start offset too. */
    private long sourceStart(NamedPartition name) {
        TopicPartition partition = new TopicPartition(name.topic(), name.partition());
        return round.cluster()
                .route(partition)
                .map(route -> round.source().startOffsets(Map.of(partition, route)).get(partition))
                .orElse(0L);
    }
}
