package io.kq.broker.schema.core;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.VersionState;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Registers, looks up and checks a client's schema. Pure. */
public final class Registrations {

    private Registrations() {}

    /** Adds the schema to its subject, unless it is there. Repeating it changes nothing. */
    public static Decision<SchemaVersion> register(Snapshot snapshot, NewSchema request) {
        SchemaLimits.checkSubject(request.subject());
        if (request.id() < 0 || request.version() < 0) {
            throw RegistryError.INVALID_VERSION.because(
                    "The id and the version must not be negative.");
        }
        NewSchema whole = withLatestSchema(snapshot.state(), request);
        return Candidate.with(snapshot, whole, candidate -> register(candidate, whole));
    }

    /** Whether the request has only metadata or rules, which are for the latest schema. */
    public static boolean omitsSchema(NewSchema request) {
        SchemaDefinition definition = request.definition();
        return definition.text().isBlank()
                && !(definition.metadata().isEmpty() && definition.ruleSet().isEmpty());
    }

    private static NewSchema withLatestSchema(RegistryState state, NewSchema request) {
        Optional<VersionRecord> latest = state.latest(request.subject());
        if (!omitsSchema(request) || latest.isEmpty()) {
            return request;
        }
        SchemaDefinition schema = state.describe(latest.get()).definition();
        SchemaDefinition contract = request.definition();
        return with(
                request,
                new SchemaDefinition(
                        schema.type(),
                        schema.text(),
                        schema.references(),
                        contract.metadata(),
                        contract.ruleSet()));
    }

    private static NewSchema with(NewSchema request, SchemaDefinition definition) {
        return new NewSchema(
                request.subject(),
                definition,
                request.normalize(),
                request.id(),
                request.version());
    }

    private static Decision<SchemaVersion> register(Candidate candidate, NewSchema request) {
        RegistryState state = candidate.snapshot().state();
        Optional<VersionRecord> existing =
                candidate
                        .existing(false)
                        .or(() -> request.id() > 0 ? Optional.empty() : candidate.otherSpelling())
                        .filter(found -> request.id() == 0 || request.id() == found.id())
                        .filter(found ->
                                request.version() == 0 || request.version() == found.version());
        if (existing.isPresent()) {
            return new Decision<>(List.of(), state.describe(existing.get()));
        }
        RegistryMode mode = ConfigRules.requireWritable(state, request.subject());
        if ((mode == RegistryMode.IMPORT) != (request.id() > 0)) {
            throw RegistryError.OPERATION_NOT_PERMITTED.because(
                    "Subject '"
                            + request.subject()
                            + "' is "
                            + (request.id() > 0
                                    ? "not in IMPORT mode, so the registry assigns the id."
                                    : "in IMPORT mode, so a schema needs an id."));
        }
        return mode == RegistryMode.IMPORT
                ? importing(candidate, request)
                : adding(candidate, request);
    }

    private static Decision<SchemaVersion> adding(Candidate candidate, NewSchema request) {
        RegistryState state = candidate.snapshot().state();
        int version = nextVersion(state, request.subject());
        if (request.version() != 0 && request.version() != version) {
            throw RegistryError.INVALID_SCHEMA.because(
                    "The subject's next version is "
                            + version
                            + ", not "
                            + request.version()
                            + ".");
        }
        requireValid(candidate);
        List<String> problems =
                candidate.problems(
                        state.newestFirst(request.subject()).filter(VersionRecord::isLive));
        if (!problems.isEmpty()) {
            throw RegistryError.INCOMPATIBLE_SCHEMA.because(
                    "The schema is incompatible with subject '"
                            + request.subject()
                            + "' at level "
                            + candidate.level()
                            + ". "
                            + String.join("; ", problems));
        }
        SchemaDefinition definition = candidate.inheriting();
        int id = idFor(state, definition);
        return stored(
                candidate,
                definition,
                new VersionRecord(request.subject(), version, id, VersionState.LIVE));
    }

    /** The id that other subjects have for the definition, or else the next one. */
    static int idFor(RegistryState state, SchemaDefinition definition) {
        return state.idsOf(definition)
                .filter(known -> state.uses(known).findAny().isPresent())
                .findFirst()
                .orElseGet(() -> next(state.highestId(), "schema ids"));
    }

    private static void requireValid(Candidate candidate) {
        candidate.require(ParsedSchema::checkStrictly);
        // As in Confluent's registry, whose serializers register whatever an application has.
        if (candidate.normalized()) {
            candidate.require(ParsedSchema::checkDefaults);
        }
        for (SchemaReference reference : candidate.given().references()) {
            if (candidate
                    .snapshot()
                    .state()
                    .version(reference.target())
                    .filter(VersionRecord::isLive)
                    .isEmpty()) {
                throw RegistryError.INVALID_SCHEMA.because(
                        "Invalid reference: " + reference.target() + " is deleted.");
            }
        }
    }

    /** The source registry has judged the schema, perhaps by older rules. */
    private static Decision<SchemaVersion> importing(Candidate candidate, NewSchema request) {
        RegistryState state = candidate.snapshot().state();
        SchemaDefinition definition = candidate.definition();
        if (state.id(request.id())
                .filter(taken -> !taken.fingerprint().equals(definition.fingerprint()))
                .isPresent()) {
            throw RegistryError.OPERATION_NOT_PERMITTED.because(
                    "Schema id " + request.id() + " belongs to a different schema.");
        }
        int version =
                request.version() == 0 ? nextVersion(state, request.subject()) : request.version();
        VersionRecord record =
                new VersionRecord(request.subject(), version, request.id(), VersionState.LIVE);
        Optional<VersionRecord> taken = state.version(record.name());
        if (taken.isPresent() && taken.get().id() != request.id()) {
            throw RegistryError.ID_DOES_NOT_MATCH.because(
                    "The schema id of "
                            + record.name()
                            + " is "
                            + taken.get().id()
                            + ", not "
                            + request.id()
                            + ".");
        }
        return taken.isPresent()
                ? new Decision<>(List.of(), state.describe(taken.get()))
                : stored(candidate, definition, record);
    }

    private static Decision<SchemaVersion> stored(
            Candidate candidate, SchemaDefinition definition, VersionRecord version) {
        Snapshot snapshot = candidate.snapshot();
        if (snapshot.oldNodes()
                && candidate.parsed() instanceof ProtobufSchema file
                && file.hasNewSyntax()) {
            throw new RejectedException(
                    ErrorCode.UPGRADE_NEEDED,
                    "Protobuf editions, groups and type URLs in options need metadata.version 7."
                            + " Run kq cluster upgrade once all nodes have this version.");
        }
        if (snapshot.state().definition(version.id()).isEmpty()
                && !definition.equals(candidate.given())) {
            // Formatting can take a schema past a limit, and what is stored must parse.
            try (Reservation memory = snapshot.parsing().open("Parsing the formatted schema")) {
                ParsedSchema _ = snapshot.parse(definition, memory);
            }
        }
        return storing(snapshot.state(), definition, version);
    }

    /** The records that add the version, and its id if that is new. */
    static Decision<SchemaVersion> storing(
            RegistryState state, SchemaDefinition definition, VersionRecord version) {
        List<RegistryRecord> records = new ArrayList<>();
        if (state.definition(version.id()).isEmpty()) {
            records.add(IdRecord.of(version.id(), definition));
        }
        records.add(version);
        return new Decision<>(
                records,
                new SchemaVersion(
                        version.subject(), version.version(), version.id(), definition, false));
    }

    private static int nextVersion(RegistryState state, String subject) {
        return next(
                state.newestFirst(subject).findFirst().map(VersionRecord::version).orElse(0),
                "version numbers of this subject");
    }

    private static int next(int highest, String what) {
        if (highest == Integer.MAX_VALUE) {
            throw RegistryError.OPERATION_NOT_PERMITTED.because("The " + what + " are used up.");
        }
        return highest + 1;
    }

    /** The subject's version that has this schema. */
    public static SchemaVersion lookup(
            Snapshot snapshot, NewSchema request, boolean includeDeleted) {
        snapshot.requireSubject(request.subject(), includeDeleted);
        Function<Candidate, Optional<VersionRecord>> find =
                candidate ->
                        candidate
                                .existing(includeDeleted)
                                .or(() -> candidate.equivalent(includeDeleted));
        return Candidate.with(snapshot, request, find)
                .or(() ->
                        misread(snapshot, request)
                                .flatMap(old -> Candidate.with(snapshot, old, find)))
                .map(snapshot.state()::describe)
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.because("Schema not found"));
    }

    /** The request as kq 0.2.0 read it. A producer that does not register must keep its id. */
    private static Optional<NewSchema> misread(Snapshot snapshot, NewSchema request) {
        return request.definition().type() != SchemaType.PROTOBUF
                ? Optional.empty()
                : Candidate.with(snapshot, request, candidate -> candidate.parsed().misreadText())
                        .map(text -> with(request, request.definition().withText(text)));
    }

    /**
     * Why the schema is incompatible; empty if it is not.
     *
     * @param version the one version to compare with; 0: those that a registration compares with
     */
    public static List<String> check(Snapshot snapshot, NewSchema request, int version) {
        Stream<VersionRecord> live =
                snapshot.state().newestFirst(request.subject()).filter(VersionRecord::isLive);
        if (version < SubjectVersion.LATEST) {
            throw Snapshot.invalidVersion(Integer.toString(version));
        }
        // As in Confluent's registry, anything is compatible with the latest of no versions.
        Stream<VersionRecord> compared =
                version == 0
                        ? live
                        : version == SubjectVersion.LATEST
                                ? live.limit(1)
                                : Stream.of(
                                        snapshot.state()
                                                .version(
                                                        new SubjectVersion(
                                                                request.subject(), version))
                                                .filter(VersionRecord::isLive)
                                                .orElseThrow(
                                                        () -> Snapshot.versionNotFound(version)));
        return Candidate.with(
                snapshot,
                request,
                candidate -> {
                    requireValid(candidate);
                    return candidate.problems(compared);
                });
    }
}
