package io.kq.broker.request.schema;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.log.RecordSchemas;
import io.kq.broker.schema.core.ConfigRules;
import io.kq.broker.schema.core.Deletions;
import io.kq.broker.schema.core.HeapSizes;
import io.kq.broker.schema.core.PreparedRegistration;
import io.kq.broker.schema.core.Registrations;
import io.kq.broker.schema.core.Snapshot;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.record.Capability;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.runtime.heap.HeapLimit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The schema registry of one node. Any thread; never blocks. Failures complete the futures. */
public final class SchemaOperations implements AutoCloseable {

    /** How long a lookup by id waits for the leader if this node already has the schema. */
    private static final Duration KNOWN_ID_TIMEOUT = Duration.ofMillis(500);

    private final HeapBudget waiting;
    private final RegistryRouter router;
    private final SchemaValidation validation;
    private final MetadataSource metadata;

    public SchemaOperations(RegistryHost host) {
        this.waiting = HeapBudget.forRequests(host.memory().limit(HeapLimit.WAITING_SCHEMA_BYTES));
        this.router = new RegistryRouter(host);
        this.metadata = host.metadata();
        this.validation = new SchemaValidation(router, host.clock());
    }

    public String clusterId() {
        return metadata.image().cluster().id();
    }

    /** Answers from a state that has every change acknowledged before this call. */
    public <T> CompletableFuture<T> query(RequestContext context, Function<SchemaView, T> query) {
        return router.query(context, snapshot -> query.apply(new SchemaView(context, snapshot)));
    }

    /**
     * The same for a query about one id. An id never changes its meaning, so this node's copy
     * answers while the leader is unavailable, and consumers keep working.
     */
    public <T> CompletableFuture<T> queryId(
            RequestContext context, int id, Function<SchemaView, T> query) {
        if (router.cached().state().uses(id).findAny().isEmpty()) {
            return query(context, query);
        }
        return router.trySync(KNOWN_ID_TIMEOUT)
                .thenCompose(synced ->
                        router.queryCached(
                                snapshot -> query.apply(new SchemaView(context, snapshot))));
    }

    /** Finds the subject's version that has this schema, and answers from the same state. */
    public <T> CompletableFuture<T> lookup(
            RequestContext context,
            NewSchema schema,
            boolean includeDeleted,
            BiFunction<SchemaView, SchemaVersion, T> answer) {
        return analyze(
                context,
                schema,
                snapshot ->
                        answer.apply(
                                new SchemaView(context, snapshot),
                                Registrations.lookup(snapshot, schema, includeDeleted)));
    }

    /** See {@link Registrations#check}. */
    public CompletableFuture<List<String>> check(
            RequestContext context, NewSchema schema, int version) {
        return analyze(context, schema, snapshot -> Registrations.check(snapshot, schema, version));
    }

    private <T> CompletableFuture<T> analyze(
            RequestContext context, NewSchema schema, Function<Snapshot, T> query) {
        Runnable authorization =
                () -> {
                    SchemaAccess.requireRead(context, schema.subject());
                    SchemaAccess.requireReferences(context, schema);
                };
        return CompletableFuture.runAsync(authorization, Runnable::run)
                .thenCompose(authorized -> holding(schema, () -> router.analyze(context, query)));
    }

    /** See {@link Registrations#register}. */
    public CompletableFuture<SchemaVersion> register(RequestContext context, NewSchema schema) {
        Resource subject = Resource.subject(schema.subject());
        AtomicReference<String> detail =
                new AtomicReference<>("register " + schema.definition().type());
        Runnable authorization =
                () -> {
                    SchemaAccess.requireRegister(context, schema.subject());
                    SchemaAccess.requireReferences(context, schema);
                };
        return change(
                context,
                authorization,
                new Change(Operation.REGISTER_SCHEMA, List.of(subject), detail::get, false),
                () ->
                        holding(schema, () -> prepareAndWrite(context, schema))
                                .thenApply(version -> {
                                    detail.updateAndGet(text ->
                                            text
                                                    + " id="
                                                    + version.id()
                                                    + " version="
                                                    + version.version());
                                    return version;
                                }));
    }

    /** Serializers register the same schemas at every start. Only a new one reaches the writer. */
    private CompletableFuture<SchemaVersion> prepareAndWrite(
            RequestContext caller, NewSchema schema) {
        RequestContext context = caller.withTimeout(RegistryRouter.TIMEOUT);
        boolean oldNodes = !metadata.image().cluster().supports(Capability.PROTOBUF_EDITIONS);
        return router.analyze(
                        context,
                        snapshot ->
                                PreparedRegistration.of(snapshot.withOldNodes(oldNodes), schema))
                .thenCompose(prepared ->
                        prepared.existing()
                                .map(CompletableFuture::completedFuture)
                                .orElseGet(() -> write(context, prepared)));
    }

    private CompletableFuture<SchemaVersion> write(
            RequestContext context, PreparedRegistration prepared) {
        return router.write(
                context,
                new RegistryRouter.Write<>(
                        prepared::decide,
                        (remote, attempt) -> remote.register(attempt, prepared.request()),
                        true));
    }

    /** Charges a client's schema, and its formatted copy, for as long as the work takes. */
    private <T> CompletableFuture<T> holding(
            NewSchema schema, Supplier<CompletableFuture<T>> work) {
        Reservation memory =
                waiting.reserve("Holding the schema", 2 * HeapSizes.of(schema.definition()));
        return CompletableFuture.completedFuture(work)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> memory.close());
    }

    /** See {@link Deletions#delete}. */
    public CompletableFuture<List<Integer>> delete(
            RequestContext context, SubjectVersion target, boolean permanent) {
        Resource subject = Resource.subject(target.subject());
        Supplier<String> detail =
                () ->
                        (permanent ? "permanently delete " : "soft-delete ")
                                + (target.version() == 0 ? "all versions" : target);
        return change(
                context,
                () -> context.require(Operation.DELETE_SCHEMAS, subject),
                new Change(Operation.DELETE_SCHEMAS, List.of(subject), detail, false),
                () ->
                        router.write(
                                context,
                                new RegistryRouter.Write<>(
                                        snapshot -> Deletions.delete(snapshot, target, permanent),
                                        (remote, attempt) ->
                                                remote.delete(attempt, target, permanent),
                                        false)));
    }

    /** See {@link ConfigRules#alter}. */
    public CompletableFuture<ConfigView> alter(RequestContext context, SubjectConfigChange change) {
        Resource owner = Resource.schemaConfig(change.subject());
        Runnable authorization =
                () -> {
                    SchemaAccess.requireAlter(context, change.subject());
                    if (change.set().mode().equals(Optional.of(RegistryMode.IMPORT))) {
                        // An import chooses ids, which all subjects share.
                        context.require(Operation.ALTER_SCHEMA_CONFIG, Resource.CLUSTER);
                    }
                };
        return change(
                context,
                authorization,
                new Change(
                        Operation.ALTER_SCHEMA_CONFIG,
                        List.of(owner),
                        () -> describe(change),
                        false),
                () ->
                        router.write(
                                context,
                                new RegistryRouter.Write<>(
                                        snapshot -> ConfigRules.alter(snapshot.state(), change),
                                        (remote, attempt) -> remote.alter(attempt, change),
                                        !change.clearRules() && !change.clearMode())));
    }

    private static String describe(SubjectConfigChange change) {
        StringJoiner text = new StringJoiner(" ").add("schema config:");
        change.set().compatibility().ifPresent(level -> text.add("compatibility=" + level));
        change.set().normalize().ifPresent(normalize -> text.add("normalize=" + normalize));
        change.set().mode().ifPresent(mode -> text.add("mode=" + mode));
        return text
                + (change.clearRules() ? " clear-compatibility" : "")
                + (change.clearMode() ? " clear-mode" : "")
                + (change.force() ? " force" : "");
    }

    /** The records after a position, for a backup or another node. */
    public CompletableFuture<LogPage> readLog(RequestContext context, LogPosition from) {
        return CompletableFuture.runAsync(
                        () -> context.require(Operation.EXPORT_SCHEMAS), Runnable::run)
                .thenCompose(authorized -> router.read(context, from));
    }

    /** The size of this node's copy, which the registry's limit applies to. */
    public long storedBytes() {
        return router.cached().state().sizeBytes();
    }

    /** The same with the cache of parsed schemas. */
    public long heapBytes() {
        return storedBytes() + router.cached().cache().heapBytes();
    }

    /** Checks produced records against this registry. */
    public RecordSchemas validation() {
        return validation;
    }

    private static <T> CompletableFuture<T> change(
            RequestContext context,
            Runnable authorization,
            Change change,
            Supplier<CompletableFuture<T>> action) {
        return CompletableFuture.runAsync(authorization, Runnable::run)
                .thenCompose(authorized -> context.audited(change, action));
    }

    @Override
    public void close() {
        router.close();
    }
}
