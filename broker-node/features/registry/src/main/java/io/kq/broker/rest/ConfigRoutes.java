package io.kq.broker.rest;

import com.google.gson.JsonObject;
import io.kq.broker.request.schema.SchemaAccess;
import io.kq.broker.request.schema.SchemaOperations;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The endpoints {@code /config} and {@code /mode}, globally and for a subject. */
final class ConfigRoutes {

    /**
     * Confluent's settings that kq lacks. Ignoring one would drop a rule that its user relies on.
     */
    private static final List<String> UNSUPPORTED =
            List.of(
                    "alias",
                    "compatibilityGroup",
                    "defaultMetadata",
                    "overrideMetadata",
                    "defaultRuleSet",
                    "overrideRuleSet");

    private static final Set<String> MEMBERS =
            Stream.concat(
                            UNSUPPORTED.stream(),
                            Stream.of("compatibility", "compatibilityLevel", "normalize", "mode"))
                    .collect(Collectors.toUnmodifiableSet());

    private final SchemaOperations registry;

    ConfigRoutes(SchemaOperations registry) {
        this.registry = registry;
    }

    List<RestRoute> all() {
        return Stream.of("", "/{subject}").flatMap(this::routes).toList();
    }

    private Stream<RestRoute> routes(String subject) {
        String config = "/config" + subject;
        String mode = "/mode" + subject;
        return Stream.of(
                new RestRoute("GET", config, request -> get(request, ConfigRoutes::rules)),
                new RestRoute("PUT", config, this::setRules),
                new RestRoute(
                        "DELETE",
                        config,
                        request ->
                                clear(request, true).thenApply(before -> rules(request, before))),
                new RestRoute("GET", mode, request -> get(request, ConfigRoutes::mode)),
                new RestRoute("PUT", mode, this::setMode),
                new RestRoute(
                        "DELETE",
                        mode,
                        request ->
                                clear(request, false).thenApply(before -> mode(request, before))));
    }

    private CompletableFuture<ResponseText> get(
            RestRequest request, BiFunction<RestRequest, ConfigView, ResponseText> answer) {
        return registry.query(
                request.context(), view -> answer.apply(request, view.config(request.subject(1))));
    }

    private static boolean inherits(RestRequest request) {
        return request.subject(1).equals(SubjectConfig.GLOBAL) || request.flag("defaultToGlobal");
    }

    private static ResponseText rules(RestRequest request, ConfigView config) {
        if (!config.own().hasRules() && !inherits(request)) {
            throw RegistryError.COMPATIBILITY_NOT_CONFIGURED.because(
                    "Subject '"
                            + request.subject(1)
                            + "' does not have subject-level compatibility configured");
        }
        JsonObject json = new JsonObject();
        json.addProperty(
                "compatibilityLevel", config.effective().compatibility().orElseThrow().name());
        config.own()
                .normalize()
                .or(() -> config.effective().normalize().filter(on -> on))
                .ifPresent(normalize -> json.addProperty("normalize", normalize));
        return ResponseText.of(json.toString());
    }

    private static ResponseText mode(RestRequest request, ConfigView config) {
        RegistryMode mode =
                (inherits(request) ? config.effective() : config.own())
                        .mode()
                        .orElseThrow(() ->
                                RegistryError.MODE_NOT_CONFIGURED.because(
                                        "Subject '"
                                                + request.subject(1)
                                                + "' does not have subject-level mode"
                                                + " configured"));
        return show(mode);
    }

    private static ResponseText show(RegistryMode mode) {
        return ResponseText.of("{\"mode\":\"" + mode + "\"}");
    }

    private static JsonObject body(RestRequest request) {
        SchemaAccess.requireAlter(request.context(), request.subject(1));
        return request.body(MEMBERS).members();
    }

    private CompletableFuture<ResponseText> setRules(RestRequest request) {
        JsonObject body = body(request);
        for (String name : UNSUPPORTED) {
            if (body.has(name) && !body.get(name).isJsonNull()) {
                throw new HttpError(422, "kq does not support the setting '" + name + "'.");
            }
        }
        SubjectConfig set =
                new SubjectConfig(
                        RestJson.text(body, "compatibility")
                                .or(() -> RestJson.text(body, "compatibilityLevel"))
                                .map(name ->
                                        RestJson.constant(
                                                Compatibility.class,
                                                name,
                                                RegistryError.INVALID_COMPATIBILITY_LEVEL)),
                        RestJson.flag(body, "normalize"),
                        Optional.empty());
        if (!set.hasRules()) {
            throw RegistryError.INVALID_COMPATIBILITY_LEVEL.because(
                    "Specify 'compatibility' or 'normalize'.");
        }
        JsonObject echo = new JsonObject();
        set.compatibility().ifPresent(level -> echo.addProperty("compatibility", level.name()));
        set.normalize().ifPresent(normalize -> echo.addProperty("normalize", normalize));
        return registry.alter(request.context(), SubjectConfigChange.set(request.subject(1), set))
                .thenApply(before -> ResponseText.of(echo.toString()));
    }

    private CompletableFuture<ResponseText> setMode(RestRequest request) {
        RegistryMode mode =
                RestJson.constant(
                        RegistryMode.class,
                        RestJson.text(body(request), "mode").orElse(""),
                        RegistryError.INVALID_MODE);
        return registry.alter(
                        request.context(),
                        new SubjectConfigChange(
                                request.subject(1),
                                SubjectConfig.of(mode),
                                false,
                                false,
                                request.flag("force")))
                .thenApply(before -> show(mode));
    }

    private CompletableFuture<ConfigView> clear(RestRequest request, boolean rules) {
        String subject = request.subject(1);
        return registry.alter(
                        request.context(),
                        new SubjectConfigChange(subject, SubjectConfig.NONE, rules, !rules, false))
                .thenApply(before -> {
                    if (!subject.isEmpty()
                            && !(rules
                                    ? before.own().hasRules()
                                    : before.own().mode().isPresent())) {
                        throw RegistryError.SUBJECT_NOT_FOUND.because(
                                "Subject '" + subject + "' not found.");
                    }
                    return before;
                });
    }
}
