package io.kq.broker.rpc.schema;

import io.grpc.stub.StreamObserver;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.broker.request.schema.SchemaView;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.PageToken;
import io.kq.broker.rpc.access.Access;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SubjectSummary;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.codec.RegistryRecordCodec;
import io.kq.protocol.schema.codec.SchemaCodec;
import io.kq.v1.AlterSchemaConfigRequest;
import io.kq.v1.AlterSchemaConfigResponse;
import io.kq.v1.CheckSchemaRequest;
import io.kq.v1.CheckSchemaResponse;
import io.kq.v1.DeleteSchemaVersionsRequest;
import io.kq.v1.DeleteSchemaVersionsResponse;
import io.kq.v1.GetSchemaConfigRequest;
import io.kq.v1.GetSchemaConfigResponse;
import io.kq.v1.GetSchemaRequest;
import io.kq.v1.GetSchemaResponse;
import io.kq.v1.GetSchemaVersionRequest;
import io.kq.v1.GetSchemaVersionResponse;
import io.kq.v1.ListSchemaVersionsRequest;
import io.kq.v1.ListSchemaVersionsResponse;
import io.kq.v1.ListSubjectsRequest;
import io.kq.v1.ListSubjectsResponse;
import io.kq.v1.LookupSchemaRequest;
import io.kq.v1.LookupSchemaResponse;
import io.kq.v1.ReadSchemaLogRequest;
import io.kq.v1.ReadSchemaLogResponse;
import io.kq.v1.RegisterSchemaRequest;
import io.kq.v1.RegisterSchemaResponse;
import io.kq.v1.SchemaServiceGrpc.SchemaServiceImplBase;
import java.util.List;
import java.util.function.Function;

/** {@code kq.v1.SchemaService}. */
public final class SchemaService extends SchemaServiceImplBase {

    private final LazyRegistry registry;

    public SchemaService(LazyRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void registerSchema(
            RegisterSchemaRequest request, StreamObserver<RegisterSchemaResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        registry.get()
                                .register(context(), SchemaCodec.fromProto(request.getSchema())),
                version ->
                        RegisterSchemaResponse.newBuilder()
                                .setVersion(SchemaCodec.toProto(version))
                                .build());
    }

    @Override
    public void lookupSchema(
            LookupSchemaRequest request, StreamObserver<LookupSchemaResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        registry.get()
                                .lookup(
                                        context(),
                                        SchemaCodec.fromProto(request.getSchema()),
                                        request.getIncludeDeleted(),
                                        (view, version) -> version),
                version ->
                        LookupSchemaResponse.newBuilder()
                                .setVersion(SchemaCodec.toProto(version))
                                .build());
    }

    @Override
    public void checkSchema(
            CheckSchemaRequest request, StreamObserver<CheckSchemaResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        registry.get()
                                .check(
                                        context(),
                                        SchemaCodec.fromProto(request.getSchema()),
                                        request.getVersion()),
                problems -> CheckSchemaResponse.newBuilder().addAllProblems(problems).build());
    }

    @Override
    public void getSchema(GetSchemaRequest request, StreamObserver<GetSchemaResponse> observer) {
        int id = request.getId();
        Answers.unary(
                observer,
                () ->
                        registry.get()
                                .queryId(
                                        context(),
                                        id,
                                        view ->
                                                view.byId(
                                                        id,
                                                        SchemaCodec.fromProto(request.getForm()))),
                definition ->
                        GetSchemaResponse.newBuilder()
                                .setDefinition(SchemaCodec.toProto(definition))
                                .build());
    }

    @Override
    public void getSchemaVersion(
            GetSchemaVersionRequest request, StreamObserver<GetSchemaVersionResponse> observer) {
        SubjectVersion name = new SubjectVersion(request.getSubject(), request.getVersion());
        query(
                observer,
                view ->
                        GetSchemaVersionResponse.newBuilder()
                                .setVersion(
                                        SchemaCodec.toProto(
                                                view.version(name, request.getIncludeDeleted())))
                                .build());
    }

    @Override
    public void listSubjects(
            ListSubjectsRequest request, StreamObserver<ListSubjectsResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        String after = PageToken.parse(request.getPageToken());
        query(
                observer,
                view -> {
                    List<SubjectSummary> subjects =
                            view.subjects(request.getPrefix(), after, request.getIncludeDeleted())
                                    .limit(size + 1L)
                                    .toList();
                    return ListSubjectsResponse.newBuilder()
                            .addAllSubjects(
                                    subjects.stream()
                                            .limit(size)
                                            .map(SchemaCodec::toProto)
                                            .toList())
                            .setNextPageToken(
                                    subjects.size() > size
                                            ? PageToken.after(subjects.get(size - 1).subject())
                                            : "")
                            .build();
                });
    }

    @Override
    public void listSchemaVersions(
            ListSchemaVersionsRequest request,
            StreamObserver<ListSchemaVersionsResponse> observer) {
        int size = PageToken.size(request.getPageSize());
        int after = versionIn(request.getPageToken());
        query(
                observer,
                view -> {
                    List<VersionRecord> versions =
                            view.versions(request.getSubject(), after, request.getIncludeDeleted())
                                    .limit(size + 1L)
                                    .toList();
                    return ListSchemaVersionsResponse.newBuilder()
                            .addAllVersions(
                                    versions.stream()
                                            .limit(size)
                                            .map(SchemaCodec::toProto)
                                            .toList())
                            .setNextPageToken(
                                    versions.size() > size
                                            ? PageToken.after(
                                                    Integer.toString(
                                                            versions.get(size - 1).version()))
                                            : "")
                            .build();
                });
    }

    private static int versionIn(String token) {
        try {
            return token.isEmpty() ? 0 : Integer.parseInt(PageToken.parse(token));
        } catch (NumberFormatException e) {
            throw PageToken.unknown();
        }
    }

    @Override
    public void deleteSchemaVersions(
            DeleteSchemaVersionsRequest request,
            StreamObserver<DeleteSchemaVersionsResponse> observer) {
        if (request.getVersion() == 0 && !request.getAll()) {
            throw RegistryError.INVALID_VERSION.because("Specify a version, or set all.");
        }
        SubjectVersion target = new SubjectVersion(request.getSubject(), request.getVersion());
        Answers.unary(
                observer,
                () -> registry.get().delete(context(), target, request.getPermanent()),
                versions ->
                        DeleteSchemaVersionsResponse.newBuilder().addAllVersions(versions).build());
    }

    @Override
    public void getSchemaConfig(
            GetSchemaConfigRequest request, StreamObserver<GetSchemaConfigResponse> observer) {
        query(
                observer,
                view -> {
                    ConfigView config = view.config(request.getSubject());
                    return GetSchemaConfigResponse.newBuilder()
                            .setOwn(SchemaCodec.toProto(config.own()))
                            .setEffective(SchemaCodec.toProto(config.effective()))
                            .build();
                });
    }

    @Override
    public void alterSchemaConfig(
            AlterSchemaConfigRequest request, StreamObserver<AlterSchemaConfigResponse> observer) {
        Answers.unary(
                observer,
                () -> registry.get().alter(context(), SchemaCodec.fromProto(request)),
                before ->
                        AlterSchemaConfigResponse.newBuilder()
                                .setPreviousOwn(SchemaCodec.toProto(before.own()))
                                .setPreviousEffective(SchemaCodec.toProto(before.effective()))
                                .build());
    }

    @Override
    public void readSchemaLog(
            ReadSchemaLogRequest request, StreamObserver<ReadSchemaLogResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        registry.get()
                                .readLog(
                                        context(),
                                        RegistryRecordCodec.fromProto(request.getPosition())),
                RegistryRecordCodec::toProto);
    }

    private <R> void query(StreamObserver<R> observer, Function<SchemaView, R> query) {
        Answers.unary(observer, () -> registry.get().query(context(), query), response -> response);
    }

    private static RequestContext context() {
        return Access.current().context();
    }
}
