package io.kq.mirror.sync;

import io.kq.broker.partition.TopicSettings;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a copy with its own retention from deleting what the source has decided to keep. Only a
 * change on the source counts, because the operator may have chosen a shorter retention here.
 *
 * @param source the source's configs, in plain form
 */
record RaisedRetention(Round round, TopicImage copy, Map<String, String> source) {

    private static final List<TopicConfig> LIMITS =
            List.of(TopicConfig.RETENTION_MS, TopicConfig.RETENTION_BYTES);

    /** For the limits that the source has raised above the copy's since they were last noted. */
    List<ConfigEdit> edits() {
        TopicSettings settings = new TopicSettings(round.local().topicDefaults());
        List<ConfigEdit> edits = new ArrayList<>();
        for (TopicConfig config : LIMITS) {
            String value = source.get(config.key());
            Optional<Long> earlier = round.target().read(key(config));
            if (value != null
                    && earlier.isPresent()
                    && exceeds(Long.parseLong(value), earlier.get())
                    && exceeds(Long.parseLong(value), settings.number(config, copy))) {
                edits.add(ConfigEdit.set(config.key(), value));
            }
        }
        return edits;
    }

    /** Must follow the edits, so that a failed one is repeated. */
    void noteSourceValues() {
        Target target = round.target();
        if (round.mode() != Round.Mode.APPLY || !target.isUpgraded()) {
            return;
        }
        List<MirrorNote> notes = new ArrayList<>();
        for (TopicConfig config : LIMITS) {
            String value = source.get(config.key());
            if (value != null
                    && !target.read(key(config)).equals(Optional.of(Long.valueOf(value)))) {
                notes.add(key(config).note(target.mirror(), Long.valueOf(value)));
            }
        }
        target.put(notes);
    }

    /** A negative value is no limit. */
    private static boolean exceeds(long limit, long other) {
        return other >= 0 && (limit < 0 || limit > other);
    }

    private MirrorNotes.Key<Long> key(TopicConfig config) {
        return MirrorNotes.retention(copy.name(), config.key());
    }
}
