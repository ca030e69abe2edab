package io.kq.broker.rest;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.kq.broker.request.schema.SchemaOperations;
import io.kq.broker.request.schema.SchemaView;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectSummary;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.protobuf.ProtobufSchema;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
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
                query("GET", "/schemas", SchemaRoutes::schemas),
                byId(
                        "",
                        (request, view) ->
                                RestJson.of(
                                                view.byId(request.id()),
                                                text(request, view, request.id()))
                                        .toString()),
                byId("/schema", (request, view) -> text(request, view, request.id())),
                byId(
                        "/subjects",
                        (request, view) ->
                                RestJson.strings(
                                        request.page(
                                                uses(request, view)
                                                        .map(VersionRecord::subject)
                                                        .distinct(),
                                                UNLIMITED))),
                byId(
                        "/versions",
                        (request, view) ->
                                RestJson.array(
                                                request.page(uses(request, view), UNLIMITED)
                                                        .map(use -> RestJson.of(use.name())))
                                        .toString()));
    }

    private List<RestRoute> subjectRoutes() {
        String version = "/subjects/{subject}/versions/{version}";
        return List.of(
                query("GET", "/subjects", SchemaRoutes::subjects),
                query(
                        "POST",
                        "/subjects/{subject}",
                        (request, view) ->
                                show(
                                        request,
                                        view,
                                        view.lookup(
                                                RestJson.newSchema(request, request.subject(1)),
                                                request.flag("deleted")))),
                new RestRoute(
                        "DELETE",
                        "/subjects/{subject}",
                        request ->
                                delete(request, new SubjectVersion(request.subject(1), 0))
                                        .thenApply(
                                                versions -> RestJson.numbers(versions.stream()))),
                query("GET", "/subjects/{subject}/metadata", SchemaRoutes::latestWithMetadata),
                query("GET", "/subjects/{subject}/versions", SchemaRoutes::versions),
                new RestRoute("POST", RestRoute.REGISTER, this::register),
                query(
                        "GET",
                        version,
                        (request, view) -> show(request, view, version(request, view))),
                new RestRoute(
                        "DELETE",
                        version,
                        request ->
                                delete(request, request.version(1))
                                        .thenApply(versions -> versions.get(0).toString())),
                query(
                        "GET",
                        version + "/schema",
                        (request, view) -> text(request, view, version(request, view).id())),
                query(
                        "GET",
                        version + "/referencedby",
                        (request, view) ->
                                RestJson.numbers(
                                        request.page(
                                                view.referrers(request.version(1)), UNLIMITED))),
                query(
                        "POST",
                        "/compatibility/subjects/{subject}/versions",
                        (request, view) -> check(request, view, 0)),
                query(
                        "POST",
                        "/compatibility" + version,
                        (request, view) -> check(request, view, request.version(2).version())));
    }

    private static RestRoute constant(String pattern, String body) {
        return new RestRoute("GET", pattern, request -> CompletableFuture.completedFuture(body));
    }

    private RestRoute query(
            String method, String pattern, BiFunction<RestRequest, SchemaView, String> answer) {
        return new RestRoute(
                method,
                pattern,
                request -> registry.query(request.context(), view -> answer.apply(request, view)));
    }

    private RestRoute byId(String suffix, BiFunction<RestRequest, SchemaView, String> answer) {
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
    private CompletableFuture<String> register(RestRequest request) {
        return registry.register(request.context(), RestJson.newSchema(request, request.subject(1)))
                .thenApply(version -> "{\"id\":" + version.id() + "}");
    }

    private CompletableFuture<List<Integer>> delete(RestRequest request, SubjectVersion target) {
        return registry.delete(request.context(), target, request.flag("permanent"));
    }

    private static SchemaVersion version(RestRequest request, SchemaView view) {
        return view.version(request.version(1), request.flag("deleted"));
    }

    private static Stream<VersionRecord> uses(RestRequest request, SchemaView view) {
        return view.uses(request.id(), request.flag("deleted"));
    }

    private static String show(RestRequest request, SchemaView view, SchemaVersion version) {
        return RestJson.of(version, text(request, view, version.id())).toString();
    }

    private static String text(RestRequest request, SchemaView view, int id) {
        SchemaDefinition definition = view.byId(id);
        return definition.type() == SchemaType.PROTOBUF
                        && request.text("format").equalsIgnoreCase("serialized")
                ? ((ProtobufSchema) view.parsed(id)).serializedText()
                : definition.text();
    }

    private static String subjects(RestRequest request, SchemaView view) {
        boolean deletedOnly = request.flag("deletedOnly");
        Stream<SubjectSummary> subjects =
                view.subjects(request.subjectPrefix(), "", deletedOnly || request.flag("deleted"))
                        .filter(subject -> !deletedOnly || subject.deleted());
        return RestJson.strings(request.page(subjects, UNLIMITED).map(SubjectSummary::subject));
    }

    private static String versions(RestRequest request, SchemaView view) {
        boolean deletedOnly = request.flag("deletedOnly");
        Stream<VersionRecord> versions =
                view.versions(request.subject(1), 0, deletedOnly || request.flag("deleted"))
                        .filter(version -> !deletedOnly || !version.isLive());
        return RestJson.numbers(request.page(versions, UNLIMITED).map(VersionRecord::version));
    }

    private static String schemas(RestRequest request, SchemaView view) {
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
        return RestJson.array(
                        schemas.stream()
                                .map(version -> RestJson.of(version, version.definition().text())))
                .toString();
    }

    private static String latestWithMetadata(RestRequest request, SchemaView view) {
        List<String> keys = request.all("key");
        List<String> values = request.all("value");
        if (keys.size() != values.size()) {
            throw new HttpError(400, "Each key needs a value.");
        }
        boolean deleted = request.flag("deleted");
        return view.versions(request.subject(1), 0, deleted)
                .map(version -> view.version(version.name(), deleted))
                .filter(version -> hasProperties(version.definition(), keys, values))
                .reduce((older, newer) -> newer)
                .map(version -> show(request, view, version))
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.because("Schema not found"));
    }

    private static boolean hasProperties(
            SchemaDefinition definition, List<String> keys, List<String> values) {
        JsonElement metadata = JsonParser.parseString(definition.metadata());
        return metadata instanceof JsonObject object
                && object.get("properties") instanceof JsonObject properties
                && IntStream.range(0, keys.size())
                        .allMatch(
                                i ->
                                        new JsonPrimitive(values.get(i))
                                                .equals(properties.get(keys.get(i))));
    }

    private static String check(RestRequest request, SchemaView view, int version) {
        List<String> problems =
                view.check(RestJson.newSchema(request, request.subject(2)), version);
        JsonObject json = new JsonObject();
        json.addProperty("is_compatible", problems.isEmpty());
        if (request.flag("verbose")) {
            json.add("messages", RestJson.array(problems.stream().map(JsonPrimitive::new)));
        }
        return json.toString();
    }
}
