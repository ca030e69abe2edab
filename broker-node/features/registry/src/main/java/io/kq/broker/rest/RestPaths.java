package io.kq.broker.rest;

import io.kq.broker.rpc.http.HttpCall;
import java.util.Set;

/** Tells the registry's requests from the console's, without loading the registry. */
public final class RestPaths {

    /** The last three are not implemented, but clients need their 404 in the registry's form. */
    private static final Set<String> ROOTS =
            Set.of(
                    "subjects",
                    "schemas",
                    "config",
                    "mode",
                    "compatibility",
                    "contexts",
                    "v1",
                    "associations",
                    "exporters",
                    "dek-registry");

    private RestPaths() {}

    /** Whether the registry serves the call on a port that it shares with the console. */
    public static boolean isRegistry(HttpCall call) {
        String path = call.path();
        if (path.equals("/")) {
            String accept = call.headers().getOrDefault("accept", "");
            return accept.contains("json") && !accept.contains("text/html");
        }
        int end = path.indexOf('/', 1);
        return path.startsWith("/")
                && ROOTS.contains(path.substring(1, end < 0 ? path.length() : end));
    }
}
