package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import io.kq.protocol.schema.SubjectVersion;
import io.kq.v1.AlterSchemaConfigRequest;
import io.kq.v1.CheckSchemaRequest;
import io.kq.v1.DeleteSchemaVersionsRequest;
import io.kq.v1.GetSchemaConfigRequest;
import io.kq.v1.GetSchemaVersionRequest;
import io.kq.v1.ListSchemaVersionsRequest;
import io.kq.v1.ListSubjectsRequest;
import io.kq.v1.RegisterSchemaRequest;
import io.kq.v1.SchemaServiceGrpc;
import java.util.List;

/** Subjects and their versions. The subject is a parameter, since its name may be {@code ..}. */
final class SchemaRoutes {

    private SchemaRoutes() {}

    static List<Route> all() {
        return List.of(
                get("subjects", SchemaServiceGrpc.getListSubjectsMethod(), SchemaRoutes::subjects),
                get(
                        "subjects/versions",
                        SchemaServiceGrpc.getListSchemaVersionsMethod(),
                        SchemaRoutes::versions),
                get(
                        "subjects/schema",
                        SchemaServiceGrpc.getGetSchemaVersionMethod(),
                        SchemaRoutes::version),
                get(
                        "subjects/config",
                        SchemaServiceGrpc.getGetSchemaConfigMethod(),
                        call ->
                                GetSchemaConfigRequest.newBuilder()
                                        .setSubject(subject(call))
                                        .build()),
                post(
                        "subjects/config",
                        SchemaServiceGrpc.getAlterSchemaConfigMethod(),
                        AlterSchemaConfigRequest.getDefaultInstance()),
                post(
                        "subjects/check",
                        SchemaServiceGrpc.getCheckSchemaMethod(),
                        CheckSchemaRequest.getDefaultInstance()),
                post(
                        "subjects/register",
                        SchemaServiceGrpc.getRegisterSchemaMethod(),
                        RegisterSchemaRequest.getDefaultInstance()),
                post(
                        "subjects/delete",
                        SchemaServiceGrpc.getDeleteSchemaVersionsMethod(),
                        DeleteSchemaVersionsRequest.getDefaultInstance()));
    }

    private static ListSubjectsRequest subjects(ApiCall call) {
        return ListSubjectsRequest.newBuilder()
                .setPrefix(call.parameter("prefix", ""))
                .setPageSize(call.pageSize())
                .setPageToken(call.parameter("pageToken", ""))
                .build();
    }

    private static ListSchemaVersionsRequest versions(ApiCall call) {
        return ListSchemaVersionsRequest.newBuilder()
                .setSubject(subject(call))
                .setIncludeDeleted(true)
                .setPageSize(call.pageSize())
                .setPageToken(call.parameter("pageToken", ""))
                .build();
    }

    private static GetSchemaVersionRequest version(ApiCall call) {
        long version = call.number("version").orElse(SubjectVersion.LATEST);
        return GetSchemaVersionRequest.newBuilder()
                .setSubject(subject(call))
                .setVersion((int) Math.min(Integer.MAX_VALUE, version))
                .setIncludeDeleted(true)
                .build();
    }

    private static String subject(ApiCall call) {
        return call.parameter("subject", "");
    }
}
