package io.kq.broker.tiering;

import io.kq.log.io.LogBytes;
import io.kq.log.remote.ObjectBytes;
import io.kq.log.remote.ObjectListing;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.BatchIndex;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestDraft;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.ObjectFooter.Block;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.log.segment.BatchScanner;
import io.kq.runtime.Invariant;
import java.io.IOException;
import java.util.Optional;

/**
 * Copies an object without its purged records. The copy keeps the {@linkplain TierKeys#trimmedName
 * rest of the name}, by which it takes the object's place in the manifests of older restore points,
 * which are immutable. Blocking.
 */
public record ObjectTrim(StoredTier stored) {

    /**
     * The manifest from an offset on, with the trimmed copy of its first object if there is one.
     */
    public Manifest resolve(Manifest manifest, long startOffset) throws ObjectStoreException {
        ManifestDraft draft = new ManifestDraft(manifest);
        draft.startAt(startOffset, stored);
        Optional<TierEntry> first = manifest.objectAt(startOffset, stored);
        if (first.isPresent() && first.get().baseOffset() < startOffset) {
            Optional<TierEntry> copy = shortestCopy(first.get(), startOffset);
            if (copy.isPresent()) {
                draft.replaceFirst(copy.get(), stored);
            }
        }
        return draft.unpaged();
    }

    private Optional<TierEntry> shortestCopy(TierEntry object, long startOffset)
            throws ObjectStoreException {
        Optional<FoundObject> shortest = Optional.empty();
        ObjectListing listing = new ObjectListing(stored.store(), stored.keys().logPrefix());
        while (listing.hasNext()) {
            StoredObject next = listing.next();
            long base = TierKeys.baseOffsetOf(next.name()).orElse(-1);
            if (base > startOffset) {
                break;
            }
            if (TierKeys.isTrimmedName(next.name(), object.name())) {
                Optional<FoundObject> intact = FoundObject.read(stored.store(), next);
                shortest = intact.isPresent() ? intact : shortest;
            }
        }
        return shortest.map(found ->
                found.footer()
                        .entry(
                                found.entry().name(),
                                found.entry().footerBytes(),
                                object.uploadedAtMillis()));
    }

    /**
     * Stores the copy that begins at an offset inside the object. Repeating it writes the same.
     *
     * @throws DamagedObjectException the records to keep are damaged
     */
    TierEntry write(TierEntry object, long offset) throws IOException {
        Invariant.check(
                object.baseOffset() < offset && offset < object.endOffset(),
                "offset %d is inside %s",
                offset,
                object);
        ObjectFooter footer = stored.footer(object);
        LogBytes source =
                new ObjectBytes(stored.store(), stored.keys().of(object), object.sizeBytes());
        BatchScanner boundary = seek(source, footer, offset);
        TrimmedBatch first = TrimmedBatch.read(source, boundary.position(), offset);
        LogBytes batches = first.followedBy(source);
        int size =
                Math.toIntExact(
                        first.bytes().remaining() + object.sizeBytes() - first.endPosition());
        ObjectFooter trimmed =
                BatchIndex.of(batches, size, offset)
                        .with(footer.aborted(offset, footer.endOffset()), footer.producers());
        return stored.write(
                TierKeys.trimmedName(object.name(), offset),
                batches,
                trimmed,
                object.uploadedAtMillis());
    }

    /** Stops at the batch that contains the offset. */
    private static BatchScanner seek(LogBytes source, ObjectFooter footer, long offset)
            throws IOException {
        Block block = footer.blocks().get(footer.blockIndexOf(offset));
        BatchScanner scanner =
                new BatchScanner(
                        source,
                        block.position(),
                        footer.sizeBytes(),
                        block.baseOffset(),
                        -1,
                        BatchScanner.LONG_READ_BYTES);
        while (scanner.nextOffset() <= offset) {
            if (!scanner.next()) {
                throw new DamagedObjectException("it has no intact batch at offset " + offset);
            }
        }
        return scanner;
    }
}
