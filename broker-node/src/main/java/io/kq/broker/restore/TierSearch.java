package io.kq.broker.restore;

import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.log.remote.ObjectStoreException.Kind;
import io.kq.log.remote.StoredObject;
import io.kq.log.remote.format.DamagedObjectException;
import io.kq.log.remote.format.FooterCodec;
import io.kq.log.remote.format.Manifest;
import io.kq.log.remote.format.ManifestCodec;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.log.remote.format.TierKeys;
import io.kq.protocol.record.RecordBatchHeader;
import io.kq.protocol.tier.TierPointer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Finds the manifest that a restored partition continues from. It need not have been committed:
 * only records below the last stable offset are uploaded. Changes nothing. One use; blocking.
 */
final class TierSearch {

    private final ObjectStore store;
    private final TierKeys keys;
    private final String topic;

    /** As the backup has it. */
    private final TierPointer known;

    /** Of the objects and pages, by name. */
    private final Map<String, Long> sizes = new HashMap<>();

    TierSearch(ObjectStore store, TierKeys keys, String topic, TierPointer known) {
        this.store = store;
        this.keys = keys;
        this.topic = topic;
        this.known = known;
    }

    /** A manifest whose last object can be read, so that a log can continue it. */
    private record Usable(Manifest manifest, TierPointer pointer) {}

    RecoveredTier run() throws ObjectStoreException {
        List<String> names = manifestsByPreference();
        store.listAll(keys.logPrefix())
                .forEach(object -> sizes.put(nameOf(object), object.sizeBytes()));
        int leaderEpoch = names.stream().mapToInt(TierKeys::leaderEpochOf).max().orElse(-1);
        // An object is written before its manifest, and after the commit of the one before.
        long newest =
                LongStream.concat(
                                names.stream().mapToLong(TierSearch::sequenceOf),
                                sizes.keySet().stream().mapToLong(name -> sequenceOf(name) - 1))
                        .reduce(known.sequence(), Math::max);
        if (newest == 0) {
            return new RecoveredTier(keys, known, leaderEpoch, Optional.empty(), Optional.empty());
        }
        List<String> problems = new ArrayList<>();
        if (names.isEmpty() || sequenceOf(names.get(0)) < newest) {
            problems.add("manifest " + newest + " is missing from " + keys.manifestPrefix());
        }
        for (String name : names) {
            Optional<Usable> found = read(name, problems);
            if (found.isPresent()) {
                Manifest manifest = found.get().manifest();
                TierPointer pointer = found.get().pointer().startingAt(known.startOffset());
                return manifest.sequence() == newest
                        ? new RecoveredTier(
                                keys,
                                pointer,
                                leaderEpoch,
                                firstHole(manifest.entries(), pointer.startOffset()),
                                Optional.empty())
                        : replaced(
                                new Usable(manifest, pointer),
                                newest,
                                leaderEpoch,
                                problems.get(0));
            }
        }
        Usable empty =
                new Usable(
                        new Manifest(keys, topic, 0, 0, known.endOffset(), List.of(), List.of()),
                        TierPointer.initial(keys.generation(), known.endOffset()));
        return replaced(empty, newest, leaderEpoch, problems.get(0));
    }

    /**
     * Within a sequence: the one known to be committed, else the last attempt of the last leader.
     */
    private List<String> manifestsByPreference() throws ObjectStoreException {
        return store.listAll(keys.manifestPrefix()).stream()
                .filter(
                        object ->
                                sequenceOf(nameOf(object)) > 0
                                        && nameOf(object).endsWith(".manifest"))
                .sorted(
                        Comparator.<StoredObject>comparingLong(object -> sequenceOf(nameOf(object)))
                                .thenComparing(object -> nameOf(object).equals(known.manifest()))
                                .thenComparingInt(object -> TierKeys.leaderEpochOf(nameOf(object)))
                                .thenComparingLong(StoredObject::modifiedMillis)
                                .reversed())
                .map(TierSearch::nameOf)
                .toList();
    }

    /** Adds to {@code problems} if it is not usable. */
    private Optional<Usable> read(String name, List<String> problems) throws ObjectStoreException {
        String key = keys.manifest(name);
        try {
            TierPointer named =
                    new TierPointer(keys.generation(), sequenceOf(name), name, 0, 0, -1, 0);
            Manifest manifest = ManifestCodec.decode(store.get(key), keys, named);
            int lastEpoch = -1;
            if (manifest.endOffset() > Math.max(manifest.startOffset(), known.startOffset())) {
                TierEntry last =
                        manifest.objectAt(manifest.endOffset() - 1, this::page).orElseThrow();
                key = keys.of(last);
                lastEpoch =
                        lastEpochOf(
                                FooterCodec.decode(
                                        store.get(key, last.sizeBytes(), last.footerBytes()),
                                        last));
            }
            return Optional.of(
                    new Usable(
                            manifest,
                            new TierPointer(
                                    keys.generation(),
                                    manifest.sequence(),
                                    name,
                                    manifest.startOffset(),
                                    manifest.endOffset(),
                                    lastEpoch,
                                    manifest.sizeBytes())));
        } catch (DamagedObjectException e) {
            problems.add(key + " is damaged (" + e.getMessage() + ")");
        } catch (ObjectStoreException e) {
            if (e.kind() != Kind.NOT_FOUND && e.kind() != Kind.TRUNCATED) {
                throw e;
            }
            problems.add(key + (e.kind() == Kind.NOT_FOUND ? " is missing" : " is truncated"));
        }
        return Optional.empty();
    }

    /** A batch that stands for lost records does not tell their epoch. */
    private static int lastEpochOf(ObjectFooter footer) {
        boolean isGap =
                footer.sizeBytes() == RecordBatchHeader.SIZE_BYTES
                        && footer.producers()
                                .equals(ProducerSnapshot.unknownAt(footer.endOffset()));
        return isGap ? -1 : footer.epochAt(footer.endOffset() - 1);
    }

    private List<TierEntry> page(TierEntry link) throws ObjectStoreException {
        return ManifestCodec.decodePage(store.get(keys.of(link)), link);
    }

    /** An older object that is lost does not cost the records after it, so the manifest is kept. */
    private Optional<String> firstHole(List<TierEntry> entries, long startOffset)
            throws ObjectStoreException {
        for (TierEntry entry : entries) {
            if (entry.endOffset() > startOffset) {
                Optional<String> hole = holeIn(entry, startOffset);
                if (hole.isPresent()) {
                    return hole;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> holeIn(TierEntry entry, long startOffset) throws ObjectStoreException {
        Long size = sizes.get(entry.name());
        String problem;
        if (size == null) {
            problem = "is missing";
        } else if (entry.isPage()) {
            try {
                return firstHole(page(entry), startOffset);
            } catch (DamagedObjectException e) {
                problem = "is damaged (" + e.getMessage() + ")";
            }
        } else if (size < entry.sizeBytes() + entry.footerBytes()) {
            problem = "is truncated";
        } else {
            return Optional.empty();
        }
        return Optional.of(
                keys.of(entry)
                        + " "
                        + problem
                        + ", so reads of offsets "
                        + entry.baseOffset()
                        + " to "
                        + (entry.endOffset() - 1)
                        + " will fail");
    }

    /** A leader uploads nothing while the store has later manifests than its pointer names. */
    private RecoveredTier replaced(Usable older, long newest, int leaderEpoch, String problem) {
        Manifest from = older.manifest();
        TierPointer at = older.pointer();
        long sequence = newest + 1;
        String name = new TierKeys.Attempt(sequence, Math.max(0, leaderEpoch), 0).manifestName();
        String outcome =
                at.isEmpty()
                        ? "no record is restored"
                        : "the records from offset " + at.endOffset() + " on are lost";
        return new RecoveredTier(
                keys,
                new TierPointer(
                        keys.generation(),
                        sequence,
                        name,
                        at.startOffset(),
                        at.endOffset(),
                        at.lastEpoch(),
                        at.sizeBytes()),
                leaderEpoch,
                Optional.of(problem + ", so " + outcome),
                Optional.of(
                        new Manifest(
                                keys,
                                topic,
                                sequence,
                                from.writtenAtMillis(),
                                from.startOffset(),
                                from.epochs(),
                                from.entries())));
    }

    private static String nameOf(StoredObject object) {
        return object.key().substring(object.key().lastIndexOf('/') + 1);
    }

    private static long sequenceOf(String name) {
        return TierKeys.sequenceOf(name).orElse(0);
    }
}
