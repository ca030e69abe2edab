package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;

import io.kq.broker.console.rpc.Route.Reply;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.v1.GetSchemaConfigRequest;
import io.kq.v1.GetSchemaVersionRequest;
import io.kq.v1.ListSchemaVersionsRequest;
import io.kq.v1.ListSubjectsRequest;
import io.kq.v1.SchemaServiceGrpc;
import java.util.List;

/** Subjects and their versions. The subject is a parameter, since its name may be {@code ..}. */
final class SchemaRoutes {

    private SchemaRoutes() {}

    static List<Route> all() {
        return List.of(
                get(
                        "subjects",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                SchemaServiceGrpc.getListSubjectsMethod(),
                                                ListSubjectsRequest.newBuilder()
                                                        .setPrefix(call.parameter("prefix", ""))
                                                        .setPageSize(call.pageSize())
                                                        .setPageToken(
                                                                call.parameter("pageToken", ""))
                                                        .build()))),
                get(
                        "subjects/versions",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                SchemaServiceGrpc.getListSchemaVersionsMethod(),
                                                ListSchemaVersionsRequest.newBuilder()
                                                        .setSubject(subject(call))
                                                        .setIncludeDeleted(true)
                                                        .setPageSize(call.pageSize())
                                                        .setPageToken(
                                                                call.parameter("pageToken", ""))
                                                        .build()))),
                get(
                        "subjects/schema",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                SchemaServiceGrpc.getGetSchemaVersionMethod(),
                                                GetSchemaVersionRequest.newBuilder()
                                                        .setSubject(subject(call))
                                                        .setVersion(
                                                                (int)
                                                                        Math.min(
                                                                                Integer.MAX_VALUE,
                                                                                call.number(
                                                                                                "version")
                                                                                        .orElse(
                                                                                                SubjectVersion
                                                                                                        .LATEST)))
                                                        .setIncludeDeleted(true)
                                                        .build()))),
                get(
                        "subjects/config",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                SchemaServiceGrpc.getGetSchemaConfigMethod(),
                                                GetSchemaConfigRequest.newBuilder()
                                                        .setSubject(subject(call))
                                                        .build()))));
    }

    private static String subject(ApiCall call) {
        return call.parameter("subject", "");
    }
}
