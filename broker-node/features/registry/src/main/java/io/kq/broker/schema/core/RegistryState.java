package io.kq.broker.schema.core;

import static java.util.Objects.requireNonNull;

import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.ConfigRecord;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.VersionState;
import io.kq.runtime.Invariant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The registry's contents. Immutable; a change shares all that it does not touch. Records with
 * different keys can be applied in any order, which is what makes compaction safe.
 */
public final class RegistryState {

    private record Fingerprint(UUID hash, int id) {}

    /** The schema with this id references {@code target}. */
    private record Referrer(SubjectVersion target, int id) {}

    public static final RegistryState EMPTY = new RegistryState();

    /** The heap that a record takes with its entries in the indexes, besides its texts. */
    private static final int RECORD_BYTES = 160;

    // Only apply() assigns these, on a copy that it has not published yet.
    private TreePMap<Integer, IdRecord> ids = TreePMap.empty();
    private TreePMap<SubjectVersion, VersionRecord> versions = TreePMap.empty();
    private TreePSet<SubjectVersion> purged = TreePSet.empty();
    private TreePMap<String, SubjectConfig> configs = TreePMap.empty();
    private TreePSet<Fingerprint> fingerprints =
            TreePSet.empty(
                    Comparator.comparing(Fingerprint::hash).thenComparingInt(Fingerprint::id));
    private TreePSet<VersionRecord> uses =
            TreePSet.empty(
                    Comparator.comparingInt(VersionRecord::id)
                            .thenComparing(VersionRecord::subject)
                            .thenComparingInt(VersionRecord::version));
    private TreePSet<Referrer> referrers =
            TreePSet.empty(Comparator.comparing(Referrer::target).thenComparingInt(Referrer::id));
    private long sizeBytes;

    private RegistryState() {}

    private RegistryState(RegistryState other) {
        ids = other.ids;
        versions = other.versions;
        purged = other.purged;
        configs = other.configs;
        fingerprints = other.fingerprints;
        uses = other.uses;
        referrers = other.referrers;
        sizeBytes = other.sizeBytes;
    }

    /** The state after these records. */
    public RegistryState apply(List<RegistryRecord> records) {
        RegistryState next = new RegistryState(this);
        for (RegistryRecord record : records) {
            if (record instanceof IdRecord id) {
                next.put(id);
            } else if (record instanceof VersionRecord version) {
                next.put(version);
            } else {
                ConfigRecord config = (ConfigRecord) record;
                next.sizeBytes += next.has(config) ? 0 : sizeOf(config.subject());
                next.configs = next.configs.plus(config.subject(), config.config());
            }
        }
        return next;
    }

    private void put(IdRecord record) {
        int id = record.id();
        IdRecord previous = ids.get(id);
        Invariant.check(
                previous == null || previous.fingerprint().equals(record.fingerprint()),
                "schema id %d stands for two schemas",
                id);
        sizeBytes += previous == null ? RECORD_BYTES : 0;
        definition(id)
                .ifPresent(old -> {
                    sizeBytes -= HeapSizes.of(old);
                    fingerprints = fingerprints.minus(new Fingerprint(record.fingerprint(), id));
                    old.references()
                            .forEach(reference ->
                                    referrers =
                                            referrers.minus(new Referrer(reference.target(), id)));
                });
        record.definition()
                .ifPresent(added -> {
                    sizeBytes += HeapSizes.of(added);
                    fingerprints = fingerprints.plus(new Fingerprint(record.fingerprint(), id));
                    added.references()
                            .forEach(reference ->
                                    referrers =
                                            referrers.plus(new Referrer(reference.target(), id)));
                });
        ids = ids.plus(id, record);
    }

    /** A key keeps its first copy of the subject's name when a later record replaces the value. */
    private static long sizeOf(String subject) {
        return RECORD_BYTES + 2 * HeapSizes.of(subject);
    }

    private void put(VersionRecord record) {
        SubjectVersion name = record.name();
        sizeBytes += has(record) ? 0 : sizeOf(record.subject());
        version(name).ifPresent(old -> uses = uses.minus(old));
        if (record.state() == VersionState.PURGED) {
            versions = versions.minus(name);
            purged = purged.plus(name);
        } else {
            versions = versions.plus(name, record);
            purged = purged.minus(name);
            uses = uses.plus(record);
        }
    }

    /** Whether a record with the same key was ever applied. */
    public boolean has(RegistryRecord record) {
        if (record instanceof VersionRecord version) {
            return versions.containsKey(version.name()) || purged.contains(version.name());
        }
        return record instanceof IdRecord id
                ? ids.containsKey(id.id())
                : configs.containsKey(((ConfigRecord) record).subject());
    }

    /** An estimate of the heap that the state takes. Zero if no record was applied. */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** The highest id that was ever used, or 0. */
    public int highestId() {
        return ids.isEmpty() ? 0 : ids.lastKey();
    }

    /** The highest id that a version has, or 0. */
    public int highestIdInUse() {
        return uses.isEmpty() ? 0 : uses.last().id();
    }

    /** The id's record, even if its schema is permanently deleted. */
    public Optional<IdRecord> id(int id) {
        return Optional.ofNullable(ids.get(id));
    }

    public Optional<SchemaDefinition> definition(int id) {
        return id(id).flatMap(IdRecord::definition);
    }

    /** The ids of a definition, lowest first. Only an import can give it several. */
    public Stream<Integer> idsOf(SchemaDefinition definition) {
        UUID hash = definition.fingerprint();
        return ascending(fingerprints, new Fingerprint(hash, 0))
                .takeWhile(one -> one.hash().equals(hash))
                .map(Fingerprint::id)
                .filter(id -> definition(id).orElseThrow().equals(definition));
    }

    /** A live or soft-deleted version. */
    public Optional<VersionRecord> version(SubjectVersion name) {
        return Optional.ofNullable(versions.get(name));
    }

    /** The version with its schema. */
    public SchemaVersion describe(VersionRecord record) {
        return new SchemaVersion(
                record.subject(),
                record.version(),
                record.id(),
                definition(record.id()).orElseThrow(),
                !record.isLive());
    }

    /** The subject's live and soft-deleted versions above {@code after}, oldest first. */
    public Stream<VersionRecord> versions(String subject, int after) {
        return walk(new SubjectVersion(subject, after), versions::higherEntry)
                .takeWhile(one -> one.subject().equals(subject));
    }

    /** All of them, newest first. */
    public Stream<VersionRecord> newestFirst(String subject) {
        SubjectVersion last = versions.floorKey(new SubjectVersion(subject, Integer.MAX_VALUE));
        return Stream.iterate(last, Objects::nonNull, versions::lowerKey)
                .takeWhile(name -> name.subject().equals(subject))
                .map(name -> requireNonNull(versions.get(name)));
    }

    /** The subject's newest version that is not deleted. */
    public Optional<VersionRecord> latest(String subject) {
        return newestFirst(subject).filter(VersionRecord::isLive).findFirst();
    }

    /** The subjects that have a live or soft-deleted version, in order, from {@code first} on. */
    public Stream<String> subjects(String first) {
        return Stream.iterate(
                        versions.ceilingKey(new SubjectVersion(first, 0)),
                        Objects::nonNull,
                        name ->
                                versions.higherKey(
                                        new SubjectVersion(name.subject(), Integer.MAX_VALUE)))
                .map(SubjectVersion::subject);
    }

    /** The live and soft-deleted versions that have this id, by subject. */
    public Stream<VersionRecord> uses(int id) {
        return ascending(uses, new VersionRecord("", 0, id, VersionState.LIVE))
                .takeWhile(use -> use.id() == id);
    }

    /** Those of one subject. */
    public Stream<VersionRecord> uses(int id, String subject) {
        return ascending(uses, new VersionRecord(subject, 0, id, VersionState.LIVE))
                .takeWhile(use -> use.id() == id && use.subject().equals(subject));
    }

    /** The live and soft-deleted versions whose schema references {@code target}. */
    public Stream<VersionRecord> referrers(SubjectVersion target) {
        return ascending(referrers, new Referrer(target, 0))
                .takeWhile(one -> one.target().equals(target))
                .flatMap(one -> uses(one.id()));
    }

    /** The settings of a subject, or of {@link SubjectConfig#GLOBAL}. */
    public ConfigView config(String subject) {
        SubjectConfig global = configs.getOrDefault(SubjectConfig.GLOBAL, SubjectConfig.NONE);
        SubjectConfig own = configs.getOrDefault(subject, SubjectConfig.NONE);
        SubjectConfig effective = own.or(global).or(SubjectConfig.DEFAULTS);
        boolean overridden = global.mode().equals(Optional.of(RegistryMode.READONLY_OVERRIDE));
        return new ConfigView(
                own,
                overridden
                        ? SubjectConfig.of(RegistryMode.READONLY_OVERRIDE).or(effective)
                        : effective);
    }

    private static <T> Stream<T> ascending(TreePSet<T> set, T from) {
        return Stream.iterate(set.ceiling(from), Objects::nonNull, set::higher);
    }

    private static Stream<VersionRecord> walk(
            SubjectVersion after,
            Function<SubjectVersion, Map.Entry<SubjectVersion, VersionRecord>> next) {
        return Stream.iterate(
                        next.apply(after), Objects::nonNull, entry -> next.apply(entry.getKey()))
                .map(Map.Entry::getValue);
    }
}
