package io.kq.broker.schema.core;

import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.ParsedSchemas;
import io.kq.schema.SchemaParser;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.WorkBudget;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A state with the means to parse its schemas. Any thread.
 *
 * @param cache shared with the other states of the same log, in which an id means the same
 * @param parsing the node's memory for parsing
 * @param oldNodes whether nodes of 0.2.0 may have to read what is stored
 */
public record Snapshot(
        RegistryState state, ParsedSchemas cache, HeapBudget parsing, boolean oldNodes) {

    /** A stored schema may predate the limit on memory, or come from a node with a larger heap. */
    private static final int STORED_MEMORY_FACTOR = 3;

    /** The start of a log. */
    public static Snapshot empty(HeapBudget parsing) {
        return new Snapshot(RegistryState.EMPTY, new ParsedSchemas(), parsing, false);
    }

    public Snapshot withOldNodes(boolean possible) {
        return new Snapshot(state, cache, parsing, possible);
    }

    public Snapshot apply(List<RegistryRecord> records) {
        return records.isEmpty()
                ? this
                : new Snapshot(state.apply(records), cache, parsing, oldNodes);
    }

    /**
     * The schema of an id that a version has. Never waits for memory.
     *
     * @throws RejectedException OVERLOADED, LIMIT_EXCEEDED
     */
    public ParsedSchema parsed(int id) {
        return parsed(id, WorkBudget.unlimited());
    }

    /** The same for a batch, whose records could name more schemas than the cache holds. */
    public ParsedSchema parsed(int id, WorkBudget batch) {
        return cache.get(
                id,
                () -> {
                    try (Reservation memory = openForStored(id)) {
                        ParsedSchema parsed =
                                parseStored(state.definition(id).orElseThrow(), memory);
                        batch.spend(parsed.footprint().steps());
                        return parsed;
                    }
                });
    }

    /** Memory for parsing the schema of this id, from the heap that all requests share. */
    Reservation openForStored(int id) {
        return HeapBudget.forRequests(STORED_MEMORY_FACTOR * parsing.capacityBytes())
                .open("Parsing schema " + id);
    }

    /** The same as {@link #parse} without the limit on steps. */
    ParsedSchema parseStored(SchemaDefinition definition, Reservation memory) {
        return SchemaParser.parseStored(definition, this::definition, memory);
    }

    /** Parses a schema whose references are in this state, and charges that to {@code memory}. */
    ParsedSchema parse(SchemaDefinition definition, Reservation memory) {
        return SchemaParser.parse(definition, this::definition, memory);
    }

    private Optional<SchemaDefinition> definition(SubjectVersion target) {
        return state.version(target).flatMap(version -> state.definition(version.id()));
    }

    /**
     * Does nothing if the subject has a version.
     *
     * @throws RejectedException SUBJECT_NOT_FOUND
     */
    public void requireSubject(String subject, boolean includeDeleted) {
        if (state.newestFirst(subject).noneMatch(version -> includeDeleted || version.isLive())) {
            throw RegistryError.SUBJECT_NOT_FOUND.because("Subject '" + subject + "' not found.");
        }
    }

    /**
     * A version by its number, or the latest.
     *
     * @throws RejectedException SUBJECT_NOT_FOUND, SCHEMA_NOT_FOUND, INVALID_ARGUMENT
     */
    public VersionRecord require(SubjectVersion name, boolean includeDeleted) {
        if (name.version() < 1 && name.version() != SubjectVersion.LATEST) {
            throw invalidVersion(Integer.toString(name.version()));
        }
        requireSubject(name.subject(), includeDeleted);
        Stream<VersionRecord> candidates =
                name.version() == SubjectVersion.LATEST
                        ? state.newestFirst(name.subject())
                        : state.version(name).stream();
        return candidates
                .filter(version -> includeDeleted || version.isLive())
                .findFirst()
                .orElseThrow(() -> versionNotFound(name.version()));
    }

    static RejectedException versionNotFound(int version) {
        return RegistryError.VERSION_NOT_FOUND.because("Version " + version + " not found.");
    }

    /** The error for a version that is neither a positive number nor the latest. */
    public static RejectedException invalidVersion(String version) {
        return RegistryError.INVALID_VERSION.because(
                "Invalid version '"
                        + version
                        + "': it must be a number from 1 to "
                        + Integer.MAX_VALUE
                        + ", or 'latest'.");
    }
}
