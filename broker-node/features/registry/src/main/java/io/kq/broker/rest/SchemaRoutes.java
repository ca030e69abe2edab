package io.kq.broker.rest;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.kq.broker.request.schema.SchemaAccess;
import io.kq.broker.request.schema.SchemaOperations;
import io.kq.broker.request.schema.SchemaView;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectSummary;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.TextForm;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The endpoints for schemas, subjects and compatibility checks. */
final class SchemaRoutes {

    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final int SCHEMAS_MAX = 1_000;
    private static final int SCHEMAS_LENGTH_MAX = 16 << 20;

    private final SchemaOperations registry;

    SchemaRoutes(SchemaOperations registry) {
        this.registry = registry;
    }

    List<RestRoute> all() {
        return Stream.concat(schemaRoutes().stream(), subjectRoutes().stream()).toList();
    }

    private List<RestRoute> schemaRoutes() {
        return List.of(
                constant("/", "{}"),
                constant("/contexts", "[\".\"]"),
                constant("/schemas/types", "[\"JSON\",\"PROTOBUF\",\"AVRO\"]"),
                new RestRoute("GET", "/v1/metadata/id", request -> clusterId()),
                query("/schemas", SchemaRoutes::schemas),
                byId("", SchemaRoutes::schema),
                byId(
                        "/schema",
                        (request, view) -> ResponseText.of(text(request, view, request.id()))),
                byId(
                        "/subjects",
                        (request, view) ->
                                RestJson.strings(
                                        request.page(
                                                view.subjectsOf(
                                                        request.id(), request.flag("deleted")),
                                                UNLIMITED))),
                byId(
                        "/versions",
                        (request, view) ->
                                ResponseText.array(
                                        request.page(uses(request, view), UNLIMITED)
                                                .map(use -> RestJson.of(use.name())))));
    }

    private List<RestRoute> subjectRoutes() {
        String version = "/subjects/{subject}/versions/{version}";
        return List.of(
                query("/subjects", SchemaRoutes::subjects),
                new RestRoute("POST", "/subjects/{subject}", this::lookup),
                new RestRoute(
                        "DELETE",
                        "/subjects/{subject}",
                        request ->
                                delete(request, new SubjectVersion(request.subject(1), 0))
                                        .thenApply(
                                                versions -> RestJson.numbers(versions.stream()))),
                query("/subjects/{subject}/metadata", SchemaRoutes::latestWithMetadata),
                query("/subjects/{subject}/versions", SchemaRoutes::versions),
                new RestRoute("POST", RestRoute.REGISTER, this::register),
                query(version, (request, view) -> show(request, view, version(request, view))),
                new RestRoute(
                        "DELETE",
                        version,
                        request ->
                                delete(request, request.version(1))
                                        .thenApply(versions ->
                                                ResponseText.of(versions.get(0).toString()))),
                query(
                        version + "/schema",
                        (request, view) ->
                                ResponseText.of(text(request, view, version(request, view).id()))),
                query(
                        version + "/referencedby",
                        (request, view) ->
                                RestJson.numbers(
                                        request.page(
                                                view.referrers(request.version(1)), UNLIMITED))),
                new RestRoute(
                        "POST",
                        "/compatibility/subjects/{subject}/versions",
                        request -> check(request, 0)),
                new RestRoute(
                        "POST",
                        "/compatibility" + version,
                        request -> check(request, request.version(2).version())));
    }

    private static RestRoute constant(String pattern, String body) {
        return new RestRoute(
                "GET",
                pattern,
                request -> CompletableFuture.completedFuture(ResponseText.of(body)));
    }

    private RestRoute query(
            String pattern, BiFunction<RestRequest, SchemaView, ResponseText> answer) {
        return new RestRoute(
                "GET",
                pattern,
                request -> registry.query(request.context(), view -> answer.apply(request, view)));
    }

    private RestRoute byId(
            String suffix, BiFunction<RestRequest, SchemaView, ResponseText> answer) {
        return new RestRoute(
                "GET",
                "/schemas/ids/{id}" + suffix,
                request ->
                        registry.queryId(
                                request.context(),
                                request.id(),
                                view -> answer.apply(request, view)));
    }

    /** Only the id, which is all that every version of Confluent's clients expects. */
    private CompletableFuture<ResponseText> register(RestRequest request) {
        SchemaAccess.requireRegister(request.context(), request.subject(1));
        return registry.register(request.context(), RestJson.newSchema(request, request.subject(1)))
                .thenApply(version -> ResponseText.of("{\"id\":" + version.id() + "}"));
    }

    private CompletableFuture<ResponseText> lookup(RestRequest request) {
        SchemaAccess.requireRead(request.context(), request.subject(1));
        return registry.lookup(
                request.context(),
                RestJson.newSchema(request, request.subject(1)),
                request.flag("deleted"),
                (view, version) -> show(request, view, version));
    }

    private CompletableFuture<List<Integer>> delete(RestRequest request, SubjectVersion target) {
        return registry.delete(request.context(), target, request.flag("permanent"));
    }

    private static ResponseText schema(RestRequest request, SchemaView view) {
        SchemaDefinition definition = view.byId(request.id());
        String text = text(request, view, request.id());
        return request.flag("fetchMaxId")
                ? RestJson.of(definition, text, view.highestId())
                : RestJson.of(definition, text);
    }

    private static SchemaVersion version(RestRequest request, SchemaView view) {
        return view.version(request.version(1), request.flag("deleted"));
    }

    private static Stream<VersionRecord> uses(RestRequest request, SchemaView view) {
        return view.uses(request.id(), request.flag("deleted"));
    }

    private static ResponseText show(RestRequest request, SchemaView view, SchemaVersion version) {
        return RestJson.of(version, text(request, view, version.id()));
    }

    private static String text(RestRequest request, SchemaView view, int id) {
        // As in Confluent's registry, an unknown format is the default one.
        TextForm form =
                Arrays.stream(TextForm.values())
                        .filter(one -> one.name().equalsIgnoreCase(request.text("format")))
                        .findFirst()
                        .orElse(TextForm.STORED);
        String text = view.byId(id, form).text();
        return form == TextForm.STORED ? text : request.retain(text);
    }

    /** The registry belongs to its cluster, so the two have one id. */
    private CompletableFuture<ResponseText> clusterId() {
        String id = "\"" + registry.clusterId() + "\"";
        return CompletableFuture.completedFuture(
                ResponseText.of(
                        "{\"scope\":{\"path\":[],\"clusters\":{\"kafka-cluster\":"
                                + id
                                + ",\"schema-registry-cluster\":"
                                + id
                                + "}}}"));
    }

    private static ResponseText subjects(RestRequest request, SchemaView view) {
        boolean deletedOnly = request.flag("deletedOnly");
        Stream<SubjectSummary> subjects =
                view.subjects(request.subjectPrefix(), "", deletedOnly || request.flag("deleted"))
                        .filter(subject -> !deletedOnly || subject.deleted());
        return RestJson.strings(request.page(subjects, UNLIMITED).map(SubjectSummary::subject));
    }

    private static ResponseText versions(RestRequest request, SchemaView view) {
        boolean deletedOnly = request.flag("deletedOnly");
        Stream<VersionRecord> versions =
                view.versions(request.subject(1), 0, deletedOnly || request.flag("deleted"))
                        .filter(version -> !deletedOnly || !version.isLive());
        return RestJson.numbers(request.page(versions, UNLIMITED).map(VersionRecord::version));
    }

    private static ResponseText schemas(RestRequest request, SchemaView view) {
        List<SchemaVersion> schemas =
                request.page(
                                view.schemas(
                                        request.subjectPrefix(),
                                        request.flag("deleted"),
                                        request.flag("latestOnly")),
                                SCHEMAS_MAX)
                        .toList();
        if (schemas.stream().mapToLong(version -> version.definition().length()).sum()
                > SCHEMAS_LENGTH_MAX) {
            throw new HttpError(
                    422,
                    "The response would exceed "
                            + SCHEMAS_LENGTH_MAX
                            + " characters. Use offset and limit.");
        }
        return ResponseText.array(
                schemas.stream().map(version -> RestJson.of(version, version.definition().text())));
    }

    private static ResponseText latestWithMetadata(RestRequest request, SchemaView view) {
        List<String> keys = request.all("key");
        List<String> values = request.all("value");
        if (keys.size() != values.size()) {
            throw new HttpError(400, "Each key needs a value.");
        }
        boolean deleted = request.flag("deleted");
        return view.versions(request.subject(1), 0, deleted)
                .map(version -> view.version(version.name(), deleted))
                .filter(version ->
                        JsonBody.hasProperties(version.definition().metadata(), keys, values))
                .reduce((older, newer) -> newer)
                .map(version -> show(request, view, version))
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.because("Schema not found"));
    }

    private CompletableFuture<ResponseText> check(RestRequest request, int version) {
        SchemaAccess.requireRead(request.context(), request.subject(2));
        return registry.check(
                        request.context(), RestJson.newSchema(request, request.subject(2)), version)
                .thenApply(problems -> verdict(request, problems));
    }

    private static ResponseText verdict(RestRequest request, List<String> problems) {
        JsonObject json = new JsonObject();
        json.addProperty("is_compatible", problems.isEmpty());
        if (request.flag("verbose")) {
            JsonArray messages = new JsonArray();
            problems.forEach(messages::add);
            json.add("messages", messages);
        }
        return ResponseText.of(request.retain(json.toString()));
    }
}
