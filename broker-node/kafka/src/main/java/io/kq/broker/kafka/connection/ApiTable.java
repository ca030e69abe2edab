package io.kq.broker.kafka.connection;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ServedApi;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.runtime.Invariant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The handlers by API key, including the one for ApiVersions that advertises them. Immutable. */
final class ApiTable {

    private final Map<Short, Route<?>> routes = new TreeMap<>();

    /** A handler with what it has declared. */
    record Route<Q extends ApiMessage>(ApiHandler<Q> handler, ServedApi<Q> api) {}

    /** Loads Kafka's classes, which takes too long for an event loop. */
    ApiTable(List<ApiHandler<?>> handlers, Features features) {
        handlers.forEach(this::add);
        add(new ApiVersionsHandler(served(), features));
    }

    private <Q extends ApiMessage> void add(ApiHandler<Q> handler) {
        ServedApi<Q> api = handler.api();
        Route<?> previous = routes.put(api.key().id, new Route<>(handler, api));
        Invariant.check(previous == null, "two handlers serve %s", api.key());
    }

    /** Null if the API is not served. */
    @Nullable Route<?> find(short apiKey) {
        return routes.get(apiKey);
    }

    private List<ServedApi<?>> served() {
        return routes.values().stream().<ServedApi<?>>map(Route::api).toList();
    }
}
