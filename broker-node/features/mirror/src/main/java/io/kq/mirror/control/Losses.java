package io.kq.mirror.control;

import io.kq.metadata.image.MirrorsImage;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorPartition;
import java.util.List;
import java.util.Optional;

/**
 * What partitions lacked at their failover. Leaders forget that once a topic is writable, so it is
 * stored before, as {@code SOURCE_END LAG_MILLIS DETAIL}. Pure.
 */
record Losses(MirrorsImage mirrors, String mirror) {

    private static final int NOTE_LENGTH_MAX = 1_000;

    /** The notes that are due. The first one stays: a later leader knows less. */
    List<MirrorNote> notesFor(List<MirrorPartition> copies) {
        return copies.stream()
                .filter(copy -> copy.state() == MirrorPartition.State.SEALED)
                .filter(copy -> stored(copy).isEmpty())
                .map(this::note)
                .toList();
    }

    private MirrorNote note(MirrorPartition copy) {
        String value = copy.sourceEndOffset() + " " + copy.lagMillis() + " " + copy.detail();
        return new MirrorNote(
                mirror,
                MirrorNote.Kind.LOSS,
                copy.partition().toString(),
                value.substring(0, Math.min(value.length(), NOTE_LENGTH_MAX)));
    }

    /** Adds what was stored to a partition that has failed over. */
    MirrorPartition recall(MirrorPartition one) {
        Optional<String> value = stored(one);
        if (value.isEmpty() || one.state() != MirrorPartition.State.FAILED_OVER) {
            return one;
        }
        String[] fields = value.get().split(" ", 3);
        return new MirrorPartition(
                one.partition(),
                one.state(),
                one.endOffset(),
                one.stableOffset(),
                Long.parseLong(fields[0]),
                Long.parseLong(fields[1]),
                fields[2]);
    }

    private Optional<String> stored(MirrorPartition one) {
        return mirrors.note(mirror, MirrorNote.Kind.LOSS, one.partition().toString());
    }
}
