package io.kq.schema.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.kq.schema.copy.RegistryException.Kind;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** GET requests to another registry's REST API. Blocking. */
public final class SourceRegistry {

    private static final int PAGE_SIZE = 1_000;
    private static final int QUOTED_LENGTH_MAX = 200;

    private final String base;
    private final RegistryTransport transport;

    /**
     * For a URL that {@link #isPlainHttp}.
     *
     * @param credentials USER:PASSWORD, or a bearer token
     */
    public SourceRegistry(String url, Optional<String> credentials, Optional<Path> ca) {
        this(url, new HttpTransport(url, credentials, ca));
    }

    /** The URL only appears in messages. */
    public SourceRegistry(String url, RegistryTransport transport) {
        this.base = base(url);
        this.transport = transport;
    }

    static String base(String url) {
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }

    public static boolean isPlainHttp(String url) {
        try {
            URI uri = new URI(url);
            return url.matches("https?://[^@?#]+") && uri.getRawAuthority() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** A subject as a part of a path. */
    static String encode(String subject) {
        return URLEncoder.encode(subject, UTF_8).replace("+", "%20");
    }

    /** The response; empty for a 404. */
    Optional<JsonElement> find(String path) {
        try {
            RegistryTransport.Response response = transport.get(path);
            int status = response.status();
            if (status != 200 && status != 404) {
                String line = response.body().lines().findFirst().orElse("");
                String quoted = line.substring(0, Math.min(QUOTED_LENGTH_MAX, line.length()));
                throw failure(path, "status " + status + " " + quoted).as(kindOf(status));
            }
            return status == 200
                    ? Optional.of(JsonParser.parseString(response.body()))
                    : Optional.empty();
        } catch (IOException e) {
            throw failure(path, e.toString()).as(Kind.UNREACHABLE);
        } catch (JsonParseException e) {
            throw failure(path, "the response is not JSON");
        }
    }

    private static Kind kindOf(int status) {
        if (status == 401 || status == 403) {
            return Kind.DENIED;
        }
        return status == 408 || status >= 500 ? Kind.UNAVAILABLE : Kind.FAILED;
    }

    JsonElement get(String path) {
        return find(path).orElseThrow(() -> failure(path, "status 404"));
    }

    /**
     * All elements of a list; empty for a 404. A source may return fewer than were asked for, or
     * ignore the paging, so the list ends only with a page that has nothing new.
     */
    Optional<List<String>> list(String path) {
        return list(path, JsonElement::getAsString);
    }

    <T> Optional<List<T>> list(String path, Function<JsonElement, T> parse) {
        Set<T> all = new LinkedHashSet<>();
        String prefix = path + (path.contains("?") ? "&" : "?") + "limit=" + PAGE_SIZE + "&offset=";
        int offset;
        do {
            offset = all.size();
            Optional<JsonElement> page = find(prefix + offset);
            if (page.isEmpty() && offset == 0) {
                return Optional.empty();
            }
            page.ifPresent(json -> json.getAsJsonArray().forEach(one -> all.add(parse.apply(one))));
        } while (all.size() > offset);
        return Optional.of(List.copyOf(all));
    }

    /** Runs a read that fails on JSON of an unexpected shape. */
    <T> T parsing(Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            throw malformed(e);
        }
    }

    RegistryException malformed(RuntimeException cause) {
        return failure("", "it does not respond like a schema registry: " + cause.getMessage());
    }

    RegistryException failure(String path, String problem) {
        return new RegistryException(Kind.FAILED, "cannot read " + base + path + ": " + problem);
    }
}
