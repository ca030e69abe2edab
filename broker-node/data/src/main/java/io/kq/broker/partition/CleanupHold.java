package io.kq.broker.partition;

import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirroredTopic;
import java.util.List;

/**
 * Suspends the cleanup of a mirrored topic whose source may have changed its configs since they
 * were copied. The note has the configs that it doubts, so an operator who changes one ends the
 * hold at once. Pure.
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

    /** The note that holds the topic under its present configs. */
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
                .filter(doubted -> isUnchanged(topic, doubted))
                .isPresent();
    }

    /** Whoever lifts a retention limit wants to keep records, so that starts no compaction. */
    private static boolean isUnchanged(TopicImage topic, List<String> doubted) {
        for (int i = 0; i < CONFIGS.size(); i++) {
            String value = value(topic, CONFIGS.get(i));
            if (!value.equals(doubted.get(i)) && !value.equals(UNLIMITED)) {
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
