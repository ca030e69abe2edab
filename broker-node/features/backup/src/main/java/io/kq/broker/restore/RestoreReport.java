package io.kq.broker.restore;

import io.kq.broker.backup.Coverage;
import io.kq.log.retention.RetentionPolicy;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.backup.ClusterBackup.Topic;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.tier.TierPointer;
import java.io.PrintStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells the operator what a restore keeps, changes and loses. */
record RestoreReport(PrintStream out) {

    /** {@code action} is what the command does with the store. */
    void records(String action, BucketSurvey survey) {
        long offsets =
                survey.tiers().values().stream()
                        .map(RecoveredTier::pointer)
                        .mapToLong(at -> at.endOffset() - at.startOffset())
                        .sum();
        out.println(
                "  "
                        + action
                        + ": "
                        + offsets
                        + " offset(s) in "
                        + survey.tiers().size()
                        + " partition(s)");
        list("not in the backup, and left alone", survey.unknownPrefixes());
        survey.repairs().forEach(line -> out.println("  a restore repairs " + line));
    }

    /** Says which kind of restore it is, if the cluster offered both. */
    void point(PointChoice choice, ClusterBackup newest) {
        ClusterBackup point = choice.found().backup();
        if (!choice.isPoint()) {
            if (Coverage.backsUp(point)) {
                out.println(
                        "  every uploaded record, not a restore point: transactions can be partial,"
                                + " and applications repeat work");
            }
            return;
        }
        out.println(
                "  restore point "
                        + Instant.ofEpochMilli(point.takenAtMillis())
                        + ": records, transactions and groups are consistent"
                        + (Coverage.uploading(point).allMatch(point.tiers().logEnds()::containsKey)
                                ? ""
                                : ", except in the partitions that it has left out"));
        long later =
                newest.tiers().pointers().entrySet().stream()
                        .mapToLong(at ->
                                Math.max(
                                        0,
                                        at.getValue().endOffset()
                                                - point.tiers()
                                                        .logEnds()
                                                        .getOrDefault(
                                                                at.getKey(),
                                                                Math.max(
                                                                        at.getValue().startOffset(),
                                                                        Coverage.uploadedEnd(
                                                                                at.getKey(),
                                                                                point)))))
                        .sum();
        if (later > 0) {
            out.println(
                    "  left out: at least "
                            + later
                            + " later offset(s) in the store; --all-records restores them, until"
                            + " the restored cluster starts");
        }
        Set<UUID> known = point.topics().stream().map(Topic::id).collect(Collectors.toSet());
        list("created later, so not restored", names(newest, topic -> !known.contains(topic.id())));
        UndoneRevocations.between(point.rules(), newest.rules())
                .forEach(change -> out.println("  undoes a later revocation: " + change));
    }

    /** The topics that have a tier in a point, and none in what is left of it. */
    void deletedSince(ClusterBackup point, ClusterBackup left) {
        purgedSince(point, left);
        list(
                "deleted from the store since, so restored without records",
                names(
                        point,
                        topic -> {
                            TopicIdPartition first = new TopicIdPartition(topic.id(), 0);
                            return point.tiers().pointers().containsKey(first)
                                    && !left.tiers().pointers().containsKey(first);
                        }));
    }

    /** The topics of a point that a purge has taken records from. */
    private void purgedSince(ClusterBackup point, ClusterBackup left) {
        Set<UUID> purged =
                left.tiers().pointers().entrySet().stream()
                        .filter(at ->
                                !at.getValue().equals(point.tiers().pointers().get(at.getKey())))
                        .map(at -> at.getKey().topicId())
                        .collect(Collectors.toSet());
        list(
                "without the records that were purged since",
                names(point, topic -> purged.contains(topic.id())));
    }

    /** The topics of a point whose oldest records retention has deleted. */
    void expiredSince(BucketSurvey survey) {
        Set<UUID> expired = new HashSet<>();
        survey.tiers()
                .forEach((id, tier) -> {
                    TierPointer then = survey.backup().tiers().pointers().get(id);
                    if (then != null && tier.pointer().startOffset() > then.startOffset()) {
                        expired.add(id.topicId());
                    }
                });
        list(
                "without the records that have expired since",
                names(survey.backup(), topic -> expired.contains(topic.id())));
    }

    void brokers(ClusterBackup backup) {
        list("needs the brokers", BucketSurvey.brokersOf(backup));
    }

    void unprotected(ClusterBackup backup) {
        Predicate<Topic> tiered = topic -> Coverage.hasTier(topic, backup);
        Predicate<Topic> compacted =
                topic -> TopicConfig.CLEANUP_POLICY.includes(topic.configs(), "compact");
        list(
                "not tiered, so restored without records",
                names(backup, tiered.or(compacted).negate()));
        List<String> state = names(backup, compacted.and(tiered.negate()));
        list("compacted, so restored without records", state);
        if (!state.isEmpty()) {
            out.println(
                    "    reset the Kafka Streams applications, and recreate the connectors, that"
                            + " keep their state there");
        }
        list(
                "uploads disabled, so restored without newer records",
                names(backup, tiered.and(topic -> !Coverage.uploads(topic, backup))));
        long lost =
                backup.tiers().logEnds().entrySet().stream()
                        .mapToLong(end ->
                                Math.max(
                                        0,
                                        end.getValue()
                                                - Coverage.uploadedEnd(end.getKey(), backup)))
                        .sum();
        if (lost > 0) {
            out.println("  not in the store: at least " + lost + " offset(s) of tiered topics");
        }
    }

    private static List<String> names(ClusterBackup backup, Predicate<Topic> filter) {
        return backup.topics().stream()
                .filter(topic -> !topic.internal())
                .filter(filter)
                .map(Topic::name)
                .toList();
    }

    void retention(RestoredRetention retention) {
        if (retention.added().isEmpty()) {
            return;
        }
        list(
                "sets for all brokers, "
                        + (retention.recorded()
                                ? "to retain as much as the lost cluster"
                                : "because the backup does not record the default retention"),
                List.copyOf(retention.added().entrySet()));
        out.println(
                "    to apply the nodes' own settings later: kq configs --alter --entity-type"
                        + " brokers --entity-default --delete-config "
                        + String.join(",", retention.added().keySet()));
    }

    void expiry(BucketSurvey survey, RestoredRetention retention) {
        Map<UUID, Long> counts = new HashMap<>();
        survey.tiers()
                .forEach((id, tier) -> counts.merge(id.topicId(), tier.expiringCount(), Long::sum));
        counts.values().removeIf(count -> count == 0);
        for (Topic topic : survey.backup().topics()) {
            if (counts.containsKey(topic.id())) {
                RetentionPolicy policy = retention.policyOf(topic);
                out.println(
                        "  expires at the start: "
                                + counts.get(topic.id())
                                + " offset(s) of "
                                + topic.name()
                                + " (retention.ms="
                                + policy.retentionMillis()
                                + ", retention.bytes="
                                + policy.retentionBytes()
                                + ")");
            }
        }
        out.println(
                counts.isEmpty()
                        ? "  expires at the start: nothing"
                        : "    restore with --no-expiry to keep them");
    }

    void groups(ResumePoint point) {
        String from = "their offsets of " + ClusterRestore.time(point.takenAtMillis());
        String text =
                switch (point.basis()) {
                    case COVERED -> from + ", before the first record that was not uploaded";
                    case ESTIMATED ->
                            from
                                    + ", more than remote.upload.interval ago; if uploads lagged"
                                    + " further, they skip work whose output is lost";
                    case OLDEST ->
                            from + ", the oldest backup; they may skip work whose output is lost";
                    case LATEST ->
                            from + ", the newest backup; they may skip work whose output is lost";
                    case LOG_START ->
                            "the START of their partitions, because records from before every"
                                    + " backup are missing; --latest-offsets keeps their offsets";
                };
        out.println("  groups resume from " + text);
    }

    void damage(BucketSurvey survey) {
        survey.damage().forEach(line -> out.println("  damaged: " + line));
    }

    private void list(String label, List<?> items) {
        if (!items.isEmpty()) {
            out.println(
                    "  "
                            + label
                            + ": "
                            + items.stream()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(", ")));
        }
    }
}
