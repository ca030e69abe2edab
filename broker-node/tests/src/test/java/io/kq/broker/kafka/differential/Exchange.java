package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.protocol.ApiMessage;
import java.util.Optional;

/**
 * A request and its response.
 *
 * @param response empty if the broker has closed the connection instead
 */
record Exchange(ApiMessage request, int version, Optional<ApiMessage> response) {

    <R extends ApiMessage> R as(Class<R> type) {
        return type.cast(response.orElseThrow());
    }
}
