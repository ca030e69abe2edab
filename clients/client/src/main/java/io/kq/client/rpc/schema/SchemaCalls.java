package io.kq.client.rpc.schema;

import io.grpc.MethodDescriptor;
import io.kq.client.admin.SchemaRegistry;
import io.kq.client.rpc.Pages;
import io.kq.client.rpc.UnaryCalls;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectSummary;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.TextForm;
import io.kq.protocol.schema.codec.RegistryRecordCodec;
import io.kq.protocol.schema.codec.SchemaCodec;
import io.kq.v1.CheckSchemaRequest;
import io.kq.v1.GetSchemaConfigRequest;
import io.kq.v1.GetSchemaRequest;
import io.kq.v1.GetSchemaVersionRequest;
import io.kq.v1.ListSchemaVersionsRequest;
import io.kq.v1.ListSchemaVersionsResponse;
import io.kq.v1.ListSubjectsRequest;
import io.kq.v1.ListSubjectsResponse;
import io.kq.v1.LookupSchemaRequest;
import io.kq.v1.RegisterSchemaRequest;
import io.kq.v1.SchemaServiceGrpc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** {@link SchemaRegistry} over gRPC. */
public final class SchemaCalls implements SchemaRegistry {

    private final UnaryCalls calls;

    public SchemaCalls(UnaryCalls calls) {
        this.calls = calls;
    }

    @Override
    public CompletableFuture<SchemaVersion> register(NewSchema schema) {
        return call(
                        SchemaServiceGrpc.getRegisterSchemaMethod(),
                        () ->
                                RegisterSchemaRequest.newBuilder()
                                        .setSchema(SchemaCodec.toProto(schema))
                                        .build())
                .thenApply(response -> SchemaCodec.fromProto(response.getVersion()));
    }

    @Override
    public CompletableFuture<SchemaVersion> lookup(NewSchema schema, boolean includeDeleted) {
        return call(
                        SchemaServiceGrpc.getLookupSchemaMethod(),
                        () ->
                                LookupSchemaRequest.newBuilder()
                                        .setSchema(SchemaCodec.toProto(schema))
                                        .setIncludeDeleted(includeDeleted)
                                        .build())
                .thenApply(response -> SchemaCodec.fromProto(response.getVersion()));
    }

    @Override
    public CompletableFuture<List<String>> check(NewSchema schema, int version) {
        return call(
                        SchemaServiceGrpc.getCheckSchemaMethod(),
                        () ->
                                CheckSchemaRequest.newBuilder()
                                        .setSchema(SchemaCodec.toProto(schema))
                                        .setVersion(version)
                                        .build())
                .thenApply(response -> List.copyOf(response.getProblemsList()));
    }

    @Override
    public CompletableFuture<SchemaDefinition> schema(int id) {
        return schema(id, TextForm.STORED);
    }

    @Override
    public CompletableFuture<SchemaDefinition> schema(int id, TextForm form) {
        return calls.call(
                        SchemaServiceGrpc.getGetSchemaMethod(),
                        GetSchemaRequest.newBuilder()
                                .setId(id)
                                .setForm(SchemaCodec.toProto(form))
                                .build())
                .thenApply(response -> SchemaCodec.fromResponse(response.getDefinition()));
    }

    @Override
    public CompletableFuture<SchemaVersion> version(SubjectVersion name, boolean includeDeleted) {
        return calls.call(
                        SchemaServiceGrpc.getGetSchemaVersionMethod(),
                        GetSchemaVersionRequest.newBuilder()
                                .setSubject(name.subject())
                                .setVersion(name.version())
                                .setIncludeDeleted(includeDeleted)
                                .build())
                .thenApply(response -> SchemaCodec.fromProto(response.getVersion()));
    }

    @Override
    public CompletableFuture<List<SubjectSummary>> subjects(String prefix, boolean includeDeleted) {
        return Pages.all(
                token ->
                        calls.call(
                                SchemaServiceGrpc.getListSubjectsMethod(),
                                ListSubjectsRequest.newBuilder()
                                        .setPrefix(prefix)
                                        .setIncludeDeleted(includeDeleted)
                                        .setPageSize(Pages.SIZE)
                                        .setPageToken(token)
                                        .build()),
                ListSubjectsResponse::getNextPageToken,
                page -> page.getSubjectsList().stream().map(SchemaCodec::fromProto));
    }

    @Override
    public CompletableFuture<List<VersionRecord>> versions(String subject, boolean includeDeleted) {
        return Pages.all(
                token ->
                        calls.call(
                                SchemaServiceGrpc.getListSchemaVersionsMethod(),
                                ListSchemaVersionsRequest.newBuilder()
                                        .setSubject(subject)
                                        .setIncludeDeleted(includeDeleted)
                                        .setPageSize(Pages.SIZE)
                                        .setPageToken(token)
                                        .build()),
                ListSchemaVersionsResponse::getNextPageToken,
                page -> page.getVersionsList().stream().map(SchemaCodec::recordFromResponse));
    }

    /** The latest version is looked up first, since a retry must not delete the one before it. */
    @Override
    public CompletableFuture<Integer> deleteVersion(SubjectVersion name, boolean permanent) {
        CompletableFuture<SubjectVersion> numbered =
                name.version() > 0
                        ? CompletableFuture.completedFuture(name)
                        : version(name, permanent).thenApply(SchemaVersion::key);
        return numbered.thenCompose(target -> delete(target, permanent))
                .thenApply(versions -> versions.get(0));
    }

    @Override
    public CompletableFuture<List<Integer>> deleteSubject(String subject, boolean permanent) {
        return delete(new SubjectVersion(subject, 0), permanent);
    }

    private CompletableFuture<List<Integer>> delete(SubjectVersion target, boolean permanent) {
        return calls.call(
                        SchemaServiceGrpc.getDeleteSchemaVersionsMethod(),
                        SchemaCodec.deletion(target, permanent))
                .thenApply(response -> List.copyOf(response.getVersionsList()));
    }

    @Override
    public CompletableFuture<ConfigView> config(String subject) {
        return calls.call(
                        SchemaServiceGrpc.getGetSchemaConfigMethod(),
                        GetSchemaConfigRequest.newBuilder().setSubject(subject).build())
                .thenApply(response ->
                        new ConfigView(
                                SchemaCodec.fromResponse(response.getOwn()),
                                SchemaCodec.fromResponse(response.getEffective())));
    }

    @Override
    public CompletableFuture<ConfigView> alterConfig(SubjectConfigChange change) {
        return call(
                        SchemaServiceGrpc.getAlterSchemaConfigMethod(),
                        () -> SchemaCodec.toProto(change))
                .thenApply(SchemaCodec::fromProto);
    }

    @Override
    public CompletableFuture<List<RegistryRecord>> export() {
        return export(LogPosition.START, new LinkedHashMap<>());
    }

    private CompletableFuture<List<RegistryRecord>> export(
            LogPosition from, Map<String, RegistryRecord> byKey) {
        return calls.call(
                        SchemaServiceGrpc.getReadSchemaLogMethod(),
                        RegistryRecordCodec.request(from))
                .thenCompose(response -> {
                    LogPage page = RegistryRecordCodec.fromProto(response);
                    if (page.restarted()) {
                        byKey.clear();
                    }
                    page.records().forEach(record -> byKey.put(record.key(), record));
                    return page.complete()
                            ? CompletableFuture.completedFuture(List.copyOf(byKey.values()))
                            : export(page.next(), byKey);
                });
    }

    private <Q, A> CompletableFuture<A> call(MethodDescriptor<Q, A> method, Supplier<Q> request) {
        return UnaryCalls.validated(() -> calls.call(method, request.get()));
    }
}
