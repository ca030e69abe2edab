package io.kq.broker.partition;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;

/**
 * Suspends retention and compaction of a mirrored topic after a failover, because the source may
 * have changed its cleanup configs since they were last copied. The suspension is stored as a
 * {@link MirrorNote} in the metadata, with the config values at that time. It ends as soon as an
 * operator changes one of those configs. Pure.
 */
public final class CleanupHold {

    private static final List<TopicConfig> CONFIGS =
            List.of(
                    TopicConfig.CLEANUP_POLICY,
                    TopicConfig.RETENTION_MS,
                    TopicConfig.RETENTION_BYTES,
                    TopicConfig.DELETE_RETENTION_MS,
                    TopicConfig.MIN_COMPACTION_LAG_MS);

    private static final String UNLIMITED = "-1";

    private CleanupHold() {}

    /**
     * Returns the note that suspends cleanup for as long as the topic keeps its current configs.
     */
    public static MirrorNote note(TopicImage topic) {
        return MirrorNotes.failoverHold(topic.id())
                .note(topic.mirror().orElseThrow().mirror(), configs(topic));
    }

    public static boolean applies(TopicImage topic, MetadataImage image) {
        MirroredTopic copy = topic.mirror().orElse(null);
        if (copy == null || copy.isReadOnly()) {
            return false;
        }
        return image.mirrors()
                .note(copy.mirror(), MirrorNotes.failoverHold(topic.id()))
                .filter(notedValues -> isUnchanged(topic, notedValues))
                .isPresent();
    }

    /**
     * Whether the configs still have the noted values. A change to unlimited does not count: an
     * operator who lifts a retention limit wants to keep records, so it must not start compaction.
     */
    private static boolean isUnchanged(TopicImage topic, List<String> notedValues) {
        for (int i = 0; i < CONFIGS.size(); i++) {
            String value = value(topic, CONFIGS.get(i));
            if (!value.equals(notedValues.get(i)) && !value.equals(UNLIMITED)) {
                return false;
            }
        }
        return true;
    }

    private static String value(TopicImage topic, TopicConfig config) {
        return topic.configs().getOrDefault(config.key(), "");
    }

    private static List<String> configs(TopicImage topic) {
        return CONFIGS.stream().map(config -> value(topic, config)).toList();
    }
}
