package io.kq.broker.restore;

import io.kq.broker.tiering.StoredTier;
import io.kq.log.remote.ObjectBytes;
import io.kq.log.remote.ObjectContent;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.Pages;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.tier.TierPointer;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Writes what a restore point has of a partition to another tier. The two share no object, because
 * each tier's leader deletes what it no longer needs. Blocking.
 *
 * @param onCopied gets the size of each object's batches, and may throw to end the copy
 */
record TierCopy(ObjectStore store, TierKeys target, int leaderEpoch, LongConsumer onCopied) {

    /** Returns the target's pointer. */
    TierPointer of(RecoveredTier source) throws ObjectStoreException {
        TierPointer from = source.pointer();
        TierPointer empty = TierPointer.initial(target.generation(), from.startOffset());
        if (from.isEmpty()) {
            return empty;
        }
        RecoveredTier.Replacement cut = source.replacement().orElseThrow();
        Manifest manifest = cut.draft().manifest();
        StoredTier stored = new StoredTier(store, source.keys());
        Pages<ObjectStoreException> pages =
                page -> {
                    List<TierEntry> unwritten = cut.draft().newPages().get(page);
                    return unwritten == null ? stored.read(page) : unwritten;
                };
        TierKeys.Attempt attempt = new TierKeys.Attempt(1, leaderEpoch, 0);
        ManifestDraft draft =
                new ManifestDraft(Manifest.emptyAt(target, manifest.topic(), from.startOffset()));
        for (long offset = from.startOffset(); offset < from.endOffset(); ) {
            TierEntry object = manifest.objectAt(offset, pages).orElseThrow();
            TierEntry copy = renamed(object, attempt);
            store.put(target.of(copy), content(object, source.keys(), cut));
            draft.append(copy, manifest.epochs());
            onCopied.accept(object.sizeBytes());
            offset = object.endOffset();
        }
        ManifestDraft.Result result =
                draft.finish(attempt, ManifestDraft.PAGE_ENTRIES, manifest.writtenAtMillis());
        TierPointer pointer =
                new TierPointer(
                        target.generation(),
                        attempt.sequence(),
                        attempt.manifestName(),
                        from.startOffset(),
                        from.endOffset(),
                        from.lastEpoch(),
                        result.manifest().sizeBytes());
        new StoredTier(store, target).write(result, pointer, empty);
        return pointer;
    }

    /** The objects at the cut exist only as plans. */
    private ObjectContent content(TierEntry object, TierKeys keys, RecoveredTier.Replacement cut) {
        long size = object.sizeBytes() + object.footerBytes();
        return cut.copies().stream()
                .filter(planned -> planned.entry().equals(object))
                .findFirst()
                .map(planned -> planned.content(store, keys))
                .orElseGet(() ->
                        ObjectContent.of(new ObjectBytes(store, keys.of(object), size), 0, size));
    }

    private static TierEntry renamed(TierEntry object, TierKeys.Attempt attempt) {
        return new TierEntry(
                0,
                attempt.objectName(object.baseOffset()),
                object.baseOffset(),
                object.endOffset(),
                object.sizeBytes(),
                object.footerBytes(),
                object.maxTimestampMillis(),
                object.uploadedAtMillis());
    }
}
