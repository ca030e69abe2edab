package io.kq.broker.schema.core;

import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.CompatibilityCheck;
import io.kq.schema.Contracts;
import io.kq.schema.SchemaParser;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.WorkBudget;
import io.kq.schema.protobuf.ProtobufSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A client's schema in the form in which the registry would store it.
 *
 * @param given as the client sent it, with the numbers of the versions that it references
 * @param memory covers the parsed schema and the work with it
 */
record Candidate(
        Snapshot snapshot,
        String subject,
        SchemaDefinition given,
        SchemaDefinition definition,
        ParsedSchema parsed,
        boolean normalized,
        Reservation memory) {

    /** Each version that is compared after normalization has to be parsed. */
    private static final int EQUIVALENTS_MAX = 100;

    /** A registration does not fail for want of an equivalent, so it searches only this far. */
    private static final long SPELLING_STEPS_MAX = 10_000_000;

    /** Each version that may excuse a violated rule has to be parsed and checked. */
    private static final int PRECEDENTS_MAX = 10;

    /** How long a request waits for memory that others use. */
    private static final Duration MEMORY_TIMEOUT = Duration.ofSeconds(5);

    /**
     * Parses the request's schema, and keeps its memory reserved while {@code use} runs.
     *
     * @throws RejectedException INVALID_SCHEMA, OVERLOADED, LIMIT_EXCEEDED
     */
    static <T> T with(Snapshot snapshot, NewSchema request, Function<Candidate, T> use) {
        SchemaLimits.check(request.definition());
        SchemaDefinition given = numbered(snapshot.state(), request.definition());
        // Serializers send a stored schema again at every start, whatever the limits are now.
        Optional<Integer> storedId = snapshot.state().idsOf(given).findFirst();
        try (Reservation memory =
                storedId.isPresent()
                        ? snapshot.openForStored(storedId.get())
                        : snapshot.parsing().open("Parsing the schema", MEMORY_TIMEOUT)) {
            ParsedSchema parsed =
                    storedId.isPresent()
                            ? snapshot.parseStored(given, memory)
                            : snapshot.parse(given, memory);
            return use.apply(of(snapshot, request, given, parsed, memory));
        }
    }

    private static Candidate of(
            Snapshot snapshot,
            NewSchema request,
            SchemaDefinition given,
            ParsedSchema sent,
            Reservation memory) {
        RegistryState state = snapshot.state();
        ParsedSchema parsed =
                sent.forRequest(
                        request.normalize(), () -> keepsOldIndexes(snapshot, request.subject()));
        boolean normalize =
                request.normalize()
                        || (request.id() == 0
                                && state.config(request.subject())
                                        .effective()
                                        .normalize()
                                        .orElseThrow());
        return new Candidate(
                snapshot,
                request.subject(),
                given,
                request.id() > 0 && !normalize
                        ? SchemaParser.imported(given, parsed)
                        : SchemaParser.canonical(given, parsed, normalize),
                parsed,
                normalize,
                memory);
    }

    /** A subject's producers number nested messages in the next version as in the latest. */
    private static boolean keepsOldIndexes(Snapshot snapshot, String subject) {
        return snapshot.oldNodes()
                || snapshot.state()
                        .latest(subject)
                        .map(latest -> snapshot.parsed(latest.id()))
                        .filter(latest ->
                                latest instanceof ProtobufSchema file && file.hasOldIndexes())
                        .isPresent();
    }

    /** The definition with the number of each latest version that it references. */
    static SchemaDefinition numbered(RegistryState state, SchemaDefinition definition) {
        return definition.withReferences(
                definition.references().stream().map(one -> numbered(state, one)).toList());
    }

    private static SchemaReference numbered(RegistryState state, SchemaReference reference) {
        return reference.version() != SubjectVersion.LATEST
                ? reference
                : state.latest(reference.subject())
                        .map(latest ->
                                new SchemaReference(
                                        reference.name(), reference.subject(), latest.version()))
                        .orElse(reference);
    }

    /**
     * The subject's newest version with this schema. A client that states no metadata or rules
     * matches a version that has some, so that a producer cannot drop them by registering.
     */
    Optional<VersionRecord> existing(boolean includeDeleted) {
        RegistryState state = snapshot.state();
        Predicate<VersionRecord> counts = version -> includeDeleted || version.isLive();
        Optional<VersionRecord> exact =
                (normalized ? Stream.of(definition) : Stream.of(definition, given))
                        .flatMap(state::idsOf)
                        .flatMap(id -> state.uses(id, subject))
                        .filter(counts)
                        .max(Comparator.comparingInt(VersionRecord::version));
        if (exact.isPresent()
                || !state.newestFirst(subject)
                        .findFirst()
                        .map(this::stored)
                        .filter(Candidate::hasContract)
                        .isPresent()) {
            return exact;
        }
        return state.newestFirst(subject)
                .filter(counts)
                .filter(version -> stored(version).text().equals(definition.text()))
                .filter(version -> matchesApartFromText(stored(version), false))
                .findFirst();
    }

    /** One of the subject's newest versions that differs only in what normalization removes. */
    Optional<VersionRecord> equivalent(boolean includeDeleted) {
        return sameSchema(true, includeDeleted, Long.MAX_VALUE);
    }

    /**
     * The live version that has this Protobuf file in another spelling: clients send a descriptor,
     * or a text that they printed from one, for a file that was registered as it was written.
     */
    Optional<VersionRecord> otherSpelling() {
        return definition.type() == SchemaType.PROTOBUF
                ? sameSchema(normalized, false, SPELLING_STEPS_MAX)
                : Optional.empty();
    }

    private Optional<VersionRecord> sameSchema(
            boolean normalize, boolean includeDeleted, long stepsMax) {
        List<VersionRecord> versions =
                snapshot.state()
                        .newestFirst(subject)
                        .filter(version -> includeDeleted || version.isLive())
                        .limit(EQUIVALENTS_MAX)
                        .filter(version -> matchesApartFromText(stored(version), normalize))
                        .toList();
        if (versions.isEmpty()) {
            return Optional.empty();
        }
        Predicate<ParsedSchema> same = SchemaParser.withinStack(() -> parsed.sameAs(normalize));
        releaseWorkingMemory();
        WorkBudget budget = WorkBudget.forSubject(memory);
        for (VersionRecord version : versions) {
            ParsedSchema other = snapshot.parsed(version.id());
            if (other.footprint().steps() > stepsMax - budget.footprint().steps()) {
                break;
            }
            budget.spend(other.footprint().steps());
            // Normalizing takes about as much again as the parsed schema.
            budget.releaseTo(0);
            budget.allocate(other.footprint().heapBytes());
            if (SchemaParser.withinStack(() -> same.test(other))) {
                return Optional.of(version);
            }
        }
        return Optional.empty();
    }

    /** Metadata and rules are compared by meaning, since they may be stored in another spelling. */
    private boolean matchesApartFromText(SchemaDefinition stored, boolean inAnyOrder) {
        return stored.type() == definition.type()
                && (inAnyOrder
                        ? Set.copyOf(stored.references()).equals(Set.copyOf(given.references()))
                        : stored.references().equals(definition.references()))
                && matches(definition.metadata(), stored.metadata(), Contracts::metadata)
                && matches(definition.ruleSet(), stored.ruleSet(), Contracts::ruleSet);
    }

    private boolean matches(String own, String stored, UnaryOperator<String> canonical) {
        if (own.isEmpty() || own.equals(stored)) {
            return true;
        }
        try (Reservation tree = snapshot.parsing().open("Comparing metadata", MEMORY_TIMEOUT)) {
            tree.add(JsonTrees.heapBytes(stored));
            return canonical.apply(own).equals(canonical.apply(stored));
        }
    }

    /**
     * Applies a rule for new schemas, unless the subject's newest version, a referenced one or an
     * identical one breaks it too. Those were imported or predate the rule, and must stay usable.
     */
    void require(Consumer<ParsedSchema> rule) {
        try {
            rule.accept(parsed);
        } catch (RejectedException violation) {
            RegistryState state = snapshot.state();
            Stream<VersionRecord> referenced =
                    given.references().stream()
                            .flatMap(reference -> state.version(reference.target()).stream());
            Stream<VersionRecord> identical = state.idsOf(definition).flatMap(state::uses).limit(1);
            if (Stream.of(state.newestFirst(subject).limit(1), identical, referenced)
                    .flatMap(versions -> versions)
                    .filter(version -> stored(version).type() == definition.type())
                    .limit(PRECEDENTS_MAX)
                    .noneMatch(version -> breaks(rule, snapshot.parsed(version.id())))) {
                throw violation;
            }
        }
    }

    private static boolean breaks(Consumer<ParsedSchema> rule, ParsedSchema schema) {
        try {
            rule.accept(schema);
            return false;
        } catch (RejectedException violation) {
            return true;
        }
    }

    /** Makes room for other versions, once this schema has been checked and printed. */
    private void releaseWorkingMemory() {
        memory.shrinkTo(parsed.footprint().heapBytes() + 4L * definition.length());
    }

    private static boolean hasContract(SchemaDefinition definition) {
        return !definition.metadata().isEmpty() || !definition.ruleSet().isEmpty();
    }

    /** The definition with the latest version's metadata and rules, where it has none. */
    SchemaDefinition inheriting() {
        return snapshot.state()
                .latest(subject)
                .map(this::stored)
                .map(latest -> completed(definition, latest))
                .orElse(definition);
    }

    private SchemaDefinition stored(VersionRecord version) {
        return snapshot.state().describe(version).definition();
    }

    private static SchemaDefinition completed(SchemaDefinition definition, SchemaDefinition other) {
        return new SchemaDefinition(
                definition.type(),
                definition.text(),
                definition.references(),
                definition.metadata().isEmpty() ? other.metadata() : definition.metadata(),
                definition.ruleSet().isEmpty() ? other.ruleSet() : definition.ruleSet());
    }

    /** Why it cannot follow these versions, which are newest first, at the subject's level. */
    List<String> problems(Stream<VersionRecord> versions) {
        Compatibility level = level();
        List<SchemaVersion> compared =
                new ArrayList<>(
                        versions.limit(level.isTransitive() ? Long.MAX_VALUE : 1)
                                .map(snapshot.state()::describe)
                                .toList());
        Collections.reverse(compared);
        releaseWorkingMemory();
        return CompatibilityCheck.problems(
                level, parsed, compared, version -> snapshot.parsed(version.id()), memory);
    }

    Compatibility level() {
        return snapshot.state().config(subject).effective().compatibility().orElseThrow();
    }
}
