package io.kq.mirror.control;

import io.kq.metadata.image.MirrorsImage;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.mirror.MirrorNotes.Loss;
import io.kq.protocol.mirror.MirrorPartition;
import java.util.List;
import java.util.Optional;

/**
 * What partitions lacked at their failover. Leaders forget that once a topic is writable, so it is
 * stored before. Pure.
 */
record Losses(MirrorsImage mirrors, String mirror) {

    /** The notes that are due. The first one stays: a later leader knows less. */
    List<MirrorNote> notesFor(List<MirrorPartition> copies) {
        return copies.stream()
                .filter(copy -> copy.state() == MirrorPartition.State.SEALED)
                .filter(copy -> stored(copy).isEmpty())
                .map(this::note)
                .toList();
    }

    private MirrorNote note(MirrorPartition copy) {
        return MirrorNotes.loss(copy.partition())
                .note(mirror, new Loss(copy.sourceEndOffset(), copy.lagMillis(), copy.detail()));
    }

    /** Adds what was stored to a partition that has failed over. */
    MirrorPartition recall(MirrorPartition one) {
        Loss loss = stored(one).orElse(null);
        if (loss == null || one.state() != MirrorPartition.State.FAILED_OVER) {
            return one;
        }
        return new MirrorPartition(
                one.partition(),
                one.state(),
                one.endOffset(),
                one.stableOffset(),
                loss.sourceEndOffset(),
                loss.lagMillis(),
                loss.detail());
    }

    private Optional<Loss> stored(MirrorPartition one) {
        return mirrors.note(mirror, MirrorNotes.loss(one.partition()));
    }
}
