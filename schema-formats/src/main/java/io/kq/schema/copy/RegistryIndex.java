package io.kq.schema.copy;

import com.google.gson.JsonElement;
import java.util.List;
import java.util.Optional;

/** The small requests that show what is new in another registry. Blocking. */
public record RegistryIndex(SourceRegistry source) {

    public List<String> subjects(boolean includeDeleted) {
        String path = includeDeleted ? "/subjects?deleted=true" : "/subjects";
        return source.parsing(
                () -> source.list(path).orElseThrow(() -> source.failure(path, "status 404")));
    }

    /** Empty if the registry does not tell it, or no longer has {@code knownId}. */
    public Optional<Integer> highestId(int knownId) {
        return source.parsing(() ->
                source.find("/schemas/ids/" + knownId + "?fetchMaxId=true")
                        .flatMap(json -> RegistryCopy.member(json.getAsJsonObject(), "maxId"))
                        .map(JsonElement::getAsInt));
    }

    public boolean has(long id) {
        return source.find("/schemas/ids/" + id).isPresent();
    }

    /** The subjects with a version of this id; none if the registry cannot list them. */
    public List<String> subjectsOf(long id) {
        return source.parsing(() ->
                source.find("/schemas/ids/" + id + "/versions?deleted=true").stream()
                        .flatMap(json -> json.getAsJsonArray().asList().stream())
                        .map(use ->
                                RegistryCopy.required(use.getAsJsonObject(), "subject")
                                        .getAsString())
                        .distinct()
                        .toList());
    }
}
