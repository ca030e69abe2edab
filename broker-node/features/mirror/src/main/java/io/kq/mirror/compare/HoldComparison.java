package io.kq.mirror.compare;

import io.kq.broker.config.GroupConfig;
import io.kq.broker.share.HoldPolicy;
import io.kq.broker.share.QueueHolds;
import io.kq.metadata.image.JobHoldSettings;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.sync.Round;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Compares how long each cluster keeps a topic's unfinished jobs beyond its retention. */
final class HoldComparison {

    private final Round round;

    /** Those in which a share group with delays has a position. */
    private final Set<String> queueTopics = new HashSet<>();

    HoldComparison(Round round) {
        this.round = round;
        round.target()
                .image()
                .groupConfigs()
                .byGroup()
                .forEach(
                        (id, configs) -> {
                            if (!configs.getOrDefault(GroupConfig.SHARE_DELIVERY_DELAY.key(), "-1")
                                    .startsWith("-")) {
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
        return difference(source, policy, () -> unrecordedHold(source, copy.name()));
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
    private long unrecordedHold(Map<String, String> source, String topic) {
        if (!queueTopics.contains(topic)) {
            return 0;
        }
        long lifetime = round.source().jobLifetime(topic).map(Duration::toMillis).orElse(0L);
        if (TopicConfig.CLEANUP_POLICY.includes(source, "compact")) {
            return lifetime > TopicConfig.MIN_COMPACTION_LAG_MS.number(source) ? lifetime : 0;
        }
        return lifetime == 0 ? 0 : lifetime - TopicConfig.RETENTION_MS.number(source);
    }
}
