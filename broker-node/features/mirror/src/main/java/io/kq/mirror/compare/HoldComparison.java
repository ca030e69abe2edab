package io.kq.mirror.compare;

import io.kq.broker.config.GroupConfig;
import io.kq.broker.share.HoldPolicy;
import io.kq.broker.share.QueueHolds;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.mirror.source.SourceAdmin;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.source.SourceGroup;
import io.kq.mirror.sync.Names;
import io.kq.mirror.sync.Round;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorSelection;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares how long each cluster keeps a topic's unfinished jobs beyond its retention. */
final class HoldComparison {

    private final Round round;

    /** Those in which a share group with delays has a position. */
    private final Set<String> queueTopics = new HashSet<>();

    /** Whether the mirror leaves out no group and no group config. */
    private final boolean copiesAllGroups;

    /** Whether the mirror leaves groups out, and the source's topics do not name their holders. */
    private final boolean mayMissUnnamedGroups;

    /** The result of {@link #leftOutHolders}, once a topic has needed it. */
    private @Nullable Map<String, Set<String>> leftOut;

    HoldComparison(Round round) {
        this.round = round;
        MirrorSelection selection = round.link().selection();
        this.copiesAllGroups =
                selection.groups().isEmpty()
                        && selection.excludedGroups().isEmpty()
                        && !round.skips(MirrorSelection.Part.GROUP_CONFIGS);
        this.mayMissUnnamedGroups = !copiesAllGroups && round.source().hasUnrecordedHolds();
        round.target()
                .image()
                .groupConfigs()
                .byGroup()
                .forEach((id, configs) -> {
                    if (setsDelay(configs)) {
                        round.local()
                                .groups()
                                .queuePositions(id)
                                .keySet()
                                .forEach(partition -> queueTopics.add(partition.topic()));
                    }
                });
    }

    /**
     * Empty unless the hold is shorter or less strict here. {@code source}: the configs in effect
     * there.
     */
    Optional<String> shorterThan(Map<String, String> source, TopicImage copy) {
        HoldPolicy policy =
                HoldPolicy.of(copy, round.target().image(), round.local().retentionHoldMillis());
        return difference(
                source,
                policy,
                () -> queueTopics.contains(copy.name()) ? holdOnSource(source, copy.name()) : 0);
    }

    /**
     * The topics of share groups whose jobs are at risk because the mirror skips topic configs, and
     * so lacks their holders config. Without a strict hold here, a position counts the jobs before
     * it as finished, although the source may keep them as skipped. And nothing tells whether a
     * group or delay that is left out holds jobs.
     */
    Set<String> topicsWithUnreadHolds() {
        if (!round.skips(MirrorSelection.Part.TOPIC_CONFIGS)
                || round.mode() == Round.Mode.PREVIEW
                || !round.reads().recordsHolds()) {
            return Set.of();
        }
        Stream<String> copied =
                round
                        .source()
                        .admin()
                        .groups(
                                Names.groups(round.link().selection()),
                                false,
                                round.report()::differs)
                        .stream()
                        .filter(SourceGroup::share)
                        .flatMap(group -> group.positions().keySet().stream())
                        .map(TopicPartition::topic)
                        .filter(name ->
                                round.image().topic(name).filter(this::keepsJobs).isEmpty());
        return Stream.concat(copied, copiesAllGroups ? Stream.empty() : leftOut().keySet().stream())
                .collect(Collectors.toSet());
    }

    private boolean keepsJobs(TopicImage copy) {
        return copiesAllGroups
                && round.image().cluster().supports(Capability.RECORDED_JOB_HOLDS)
                && HoldPolicy.of(copy, round.image(), round.local().retentionHoldMillis()).strict();
    }

    /** Empty unless the source keeps the topic's jobs for a group that the mirror leaves out. */
    Optional<String> missingGroups(Map<String, String> source, String topic) {
        Optional<JobHolders> stored =
                JobHolders.parse(TopicConfig.SHARE_RETENTION_HOLDERS.text(source));
        if (stored.isPresent()) {
            return missingGroups(source, stored.get(), round.link().selection());
        }
        if (!mayMissUnnamedGroups || holdOnSource(source, topic) <= 0) {
            return Optional.empty();
        }
        if (!queueTopics.contains(topic)) {
            return Optional.of("a share group with delays");
        }
        return Optional.ofNullable(leftOut().get(topic)).map(HoldComparison::named);
    }

    private Map<String, Set<String>> leftOut() {
        if (leftOut == null) {
            leftOut =
                    leftOutHolders(
                            round.source().admin(),
                            Names.groups(round.link().selection()),
                            round.report()::warn);
        }
        return leftOut;
    }

    /**
     * Returns, by topic, the source's share groups with delays that are not selected. The mirror's
     * principal needs no access to them, so what it cannot read only goes to {@code warnings}.
     */
    static Map<String, Set<String>> leftOutHolders(
            SourceAdmin source, Predicate<String> selected, Consumer<String> warnings) {
        Map<String, Set<String>> byTopic = new HashMap<>();
        try {
            Map<String, SourceAdmin.Configs> configs =
                    source.groupConfigs(selected.negate(), Set.of(), warnings);
            Predicate<String> delaying =
                    id -> configs.containsKey(id) && setsDelay(configs.get(id).values());
            for (SourceGroup group : source.groups(delaying, false, warnings)) {
                if (group.share()) {
                    for (TopicPartition partition : group.positions().keySet()) {
                        byTopic.computeIfAbsent(partition.topic(), first -> new TreeSet<>())
                                .add(group.id());
                    }
                }
            }
        } catch (SourceException e) {
            warnings.accept("Groups that are not copied may have jobs: " + e.getMessage());
        }
        return byTopic;
    }

    private static boolean setsDelay(Map<String, String> groupConfigs) {
        return !groupConfigs
                .getOrDefault(GroupConfig.SHARE_DELIVERY_DELAY.key(), "-1")
                .startsWith("-");
    }

    private static String named(Collection<String> groups) {
        return "share group '" + String.join("', '", groups) + "'";
    }

    private static Optional<String> missingGroups(
            Map<String, String> source, JobHolders holders, MirrorSelection selection) {
        List<String> missing =
                holders.groups().stream().filter(Names.groups(selection).negate()).toList();
        return missing.isEmpty()
                        || TopicConfig.SHARE_RETENTION_HOLD_MS.number(source) == QueueHolds.OFF
                ? Optional.empty()
                : Optional.of(named(missing));
    }

    /** Pure. {@code unrecorded} supplies the hold of a source topic that has recorded none. */
    static Optional<String> difference(
            Map<String, String> source, HoldPolicy policy, Supplier<Long> unrecorded) {
        long here = policy.millis();
        long own = TopicConfig.SHARE_RETENTION_HOLD_MS.number(source);
        Optional<JobHolders> stored =
                JobHolders.parse(TopicConfig.SHARE_RETENTION_HOLDERS.text(source));
        long there =
                stored.map(holders -> own == HoldPolicy.AS_NODE ? holders.holdMillis() : own)
                        .orElseGet(unrecorded);
        if (there <= Math.max(0, here)
                && own != QueueHolds.OFF
                && stored.filter(JobHolders::strict).isPresent()
                && !policy.strict()) {
            return Optional.of(
                    JobHoldSettings.STRICT
                            + "=false instead of true, which keeps its delayed jobs");
        }
        return there > Math.max(0, here)
                ? Optional.of(
                        QueueHolds.SETTING
                                + "="
                                + here
                                + " instead of "
                                + there
                                + ", which keeps its delayed jobs")
                : Optional.empty();
    }

    /** Release 0.5.0 records no hold on its topics, but tells how long a job lives. */
    private long holdOnSource(Map<String, String> source, String topic) {
        long lifetime = round.source().jobLifetime(topic).map(Duration::toMillis).orElse(0L);
        if (TopicConfig.CLEANUP_POLICY.includes(source, "compact")) {
            return lifetime > TopicConfig.MIN_COMPACTION_LAG_MS.number(source) ? lifetime : 0;
        }
        return lifetime == 0 ? 0 : lifetime - TopicConfig.RETENTION_MS.number(source);
    }
}
