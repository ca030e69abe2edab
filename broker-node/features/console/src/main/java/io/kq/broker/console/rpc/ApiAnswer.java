package io.kq.broker.console.rpc;

import java.util.Map;

/**
 * What the API answers.
 *
 * @param status of HTTP
 * @param json one document on one line
 * @param onwards parameters with which the same call gets only what is newer; empty: it is asked
 *     again as it was
 */
public record ApiAnswer(int status, String json, Map<String, String> onwards) {

    public ApiAnswer {
        onwards = Map.copyOf(onwards);
    }
}
