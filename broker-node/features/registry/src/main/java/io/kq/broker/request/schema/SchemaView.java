package io.kq.broker.request.schema;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.schema.core.RegistryState;
import io.kq.broker.schema.core.Snapshot;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectSummary;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.TextForm;
import io.kq.schema.SchemaParser;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.protobuf.ProtobufSchema;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One state of the registry, as one caller may see it. Each method authorizes. */
public final class SchemaView {

    private final RequestContext context;
    private final Snapshot snapshot;
    private final RegistryState state;

    SchemaView(RequestContext context, Snapshot snapshot) {
        this.context = context;
        this.snapshot = snapshot;
        this.state = snapshot.state();
    }

    /** The schema of an id. A hidden one is reported like a missing one, but audited. */
    public SchemaDefinition byId(int id) {
        context.require(Operation.READ_SCHEMA_BY_ID);
        if (state.uses(id).noneMatch(this::mayRead)) {
            state.uses(id)
                    .findFirst()
                    .ifPresent(use ->
                            context.check(Operation.READ_SCHEMAS, Resource.subject(use.subject())));
            throw RegistryError.SCHEMA_NOT_FOUND.because(
                    "Schema "
                            + id
                            + " not found"
                            + (context.isUnrestricted()
                                    ? ""
                                    : " in the subjects that "
                                            + context.caller().principal()
                                            + " may read"));
        }
        return state.definition(id).orElseThrow();
    }

    /** The highest id that any subject has, or 0. */
    public int highestId() {
        context.require(Operation.READ_SCHEMA_BY_ID);
        return state.highestIdInUse();
    }

    /** The whole registry. */
    public RegistryState export() {
        context.require(Operation.EXPORT_SCHEMAS);
        return state;
    }

    /** The versions that have this id. */
    public Stream<VersionRecord> uses(int id, boolean includeDeleted) {
        SchemaDefinition _ = byId(id);
        return state.uses(id).filter(use -> includeDeleted || use.isLive()).filter(this::mayRead);
    }

    /** The subjects of those versions. */
    public Stream<String> subjectsOf(int id, boolean includeDeleted) {
        return withoutRepeats(uses(id, includeDeleted).map(VersionRecord::subject));
    }

    /** The parsed schema of an id. */
    public ParsedSchema parsed(int id) {
        SchemaDefinition _ = byId(id);
        return snapshot.parsed(id);
    }

    /**
     * The schema of an id with its text in a form. What it inlines, the caller must be able to
     * read.
     */
    public SchemaDefinition byId(int id, TextForm form) {
        SchemaDefinition stored = byId(id);
        if (form == TextForm.SERIALIZED && stored.type() == SchemaType.PROTOBUF) {
            return stored.withText(((ProtobufSchema) snapshot.parsed(id)).serializedText());
        }
        if (form == TextForm.RESOLVED
                && stored.type() == SchemaType.AVRO
                && !stored.references().isEmpty()) {
            requireReferences(stored, new HashSet<>());
            return SchemaParser.withinStack(snapshot.parsed(id)::resolvedText)
                    .map(stored::withText)
                    .orElse(stored);
        }
        return stored;
    }

    private void requireReferences(SchemaDefinition schema, Set<SubjectVersion> checked) {
        for (SchemaReference reference : schema.references()) {
            if (checked.add(reference.target())) {
                requireReferences(version(reference.target(), true).definition(), checked);
            }
        }
    }

    public SchemaVersion version(SubjectVersion name, boolean includeDeleted) {
        SchemaAccess.requireRead(context, name.subject());
        return state.describe(snapshot.require(name, includeDeleted));
    }

    /** The subject's versions above {@code after}, oldest first. */
    public Stream<VersionRecord> versions(String subject, int after, boolean includeDeleted) {
        SchemaAccess.requireRead(context, subject);
        snapshot.requireSubject(subject, includeDeleted);
        return state.versions(subject, after).filter(version -> includeDeleted || version.isLive());
    }

    /** The ids of the live schemas that reference a version. */
    public Stream<Integer> referrers(SubjectVersion name) {
        return withoutRepeats(
                state.referrers(version(name, true).key())
                        .filter(VersionRecord::isLive)
                        .filter(this::mayRead)
                        .map(VersionRecord::id));
    }

    /** The subjects with a prefix, in order, after the one named {@code after}. */
    public Stream<SubjectSummary> subjects(String prefix, String after, boolean includeDeleted) {
        return state.subjects(after.compareTo(prefix) > 0 ? after : prefix)
                .takeWhile(subject -> subject.startsWith(prefix))
                .filter(subject ->
                        !subject.equals(after) && context.mayDescribe(Resource.subject(subject)))
                .map(subject ->
                        state.describe(
                                state.latest(subject)
                                        .or(() -> state.newestFirst(subject).findFirst())
                                        .orElseThrow()))
                .filter(latest -> includeDeleted || !latest.deleted())
                .map(latest ->
                        new SubjectSummary(
                                latest.subject(),
                                latest.version(),
                                latest.id(),
                                latest.definition().type(),
                                latest.deleted()));
    }

    /** The versions of all subjects with a prefix that the caller may read. */
    public Stream<SchemaVersion> schemas(
            String prefix, boolean includeDeleted, boolean latestOnly) {
        return subjects(prefix, "", includeDeleted)
                .flatMap(subject ->
                        state.versions(subject.subject(), latestOnly ? subject.version() - 1 : 0)
                                .limit(latestOnly ? 1 : Long.MAX_VALUE))
                .filter(version -> (includeDeleted || version.isLive()) && mayRead(version))
                .map(state::describe);
    }

    /** The settings of a subject, or the global ones. */
    public ConfigView config(String subject) {
        context.require(Operation.DESCRIBE_SCHEMA_CONFIG, Resource.schemaConfig(subject));
        return state.config(subject);
    }

    /** Drops the repeats of a sorted stream, without the memory of {@link Stream#distinct}. */
    private static <T> Stream<T> withoutRepeats(Stream<T> sorted) {
        AtomicReference<@Nullable T> previous = new AtomicReference<>();
        return sorted.filter(value -> !value.equals(previous.getAndSet(value)));
    }

    private boolean mayRead(VersionRecord version) {
        return context.allows(Operation.READ_SCHEMAS, Resource.subject(version.subject()));
    }
}
