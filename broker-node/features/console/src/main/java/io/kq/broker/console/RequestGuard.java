package io.kq.broker.console;

import io.kq.broker.console.rpc.ApiCall;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.broker.rpc.http.HttpCall;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Whom the console answers. A browser also sends what pages of strangers tell it to: they must not
 * change anything, nor find out anything by a name of their own that leads to this machine (DNS
 * rebinding). Pure.
 */
record RequestGuard(AllowedHosts hosts) {

    /** Why a request is refused, and with which status of HTTP. */
    record Objection(int status, String why) {}

    /**
     * Judges.
     *
     * @param headers by name in lower case
     */
    Optional<Objection> objection(String method, String path, Map<String, String> headers) {
        String host = headers.getOrDefault("host", "");
        Optional<String> otherHost = hosts.objection(host, "admin.listener");
        if (otherHost.isPresent()) {
            return Optional.of(new Objection(421, otherHost.get()));
        }
        // The console's files are public, and a link on any site may lead to them.
        boolean readsFile =
                (method.equals("GET") || method.equals("HEAD")) && !path.startsWith(ApiCall.PREFIX);
        if (!readsFile && !HttpCall.isSameOrigin(headers, host)) {
            return Optional.of(new Objection(403, "cross-site requests are not allowed"));
        }
        if (method.equals("POST")
                && !headers.getOrDefault("content-type", "")
                        .toLowerCase(Locale.ROOT)
                        .startsWith("application/json")) {
            return Optional.of(
                    new Objection(415, "the request needs Content-Type: application/json"));
        }
        return Optional.empty();
    }
}
