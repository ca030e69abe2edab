package io.kq.broker.kafka;

import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;

/**
 * What a handler serves. ApiVersions and the compatibility table are generated from these.
 *
 * @param versionMin inclusive
 * @param versionMax inclusive
 * @param errors translates a rejection of the whole request
 * @param isPipelined see {@link #pipelined()}
 */
public record ServedApi<Q extends ApiMessage>(
        ApiKeys key,
        Class<Q> requestType,
        int versionMin,
        int versionMax,
        ErrorMapping errors,
        boolean isPipelined) {

    public ServedApi {
        if (versionMin < key.oldestVersion()
                || versionMax > key.latestVersion(false)
                || versionMin > versionMax) {
            throw new IllegalArgumentException(
                    key + " has no stable versions " + versionMin + " to " + versionMax);
        }
        if (!requestType.isInstance(key.messageType.newRequest())) {
            throw new IllegalArgumentException(requestType + " is not the request of " + key);
        }
    }

    /** An API whose requests run one at a time on each connection. */
    public static <Q extends ApiMessage> ServedApi<Q> of(
            ApiKeys key,
            Class<Q> requestType,
            int versionMin,
            int versionMax,
            ErrorMapping errors) {
        return new ServedApi<>(key, requestType, versionMin, versionMax, errors, false);
    }

    /**
     * The same API, whose requests start in arrival order without waiting for earlier pipelined
     * requests to complete. The handler must apply the requests of a connection in that order.
     */
    public ServedApi<Q> pipelined() {
        return new ServedApi<>(key, requestType, versionMin, versionMax, errors, true);
    }

    /** Whether {@code version} is in the served range. */
    public boolean serves(int version) {
        return versionMin <= version && version <= versionMax;
    }
}
