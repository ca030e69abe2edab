package io.kq.broker.kafka;

import io.kq.broker.request.RequestContext;
import io.kq.kafka.shaded.common.protocol.ApiKeys;

/**
 * Decides whom the requests of a Kafka connection come from. One instance serves all connections,
 * on their event loops, and shares {@link KafkaConnection#state} with the SASL handlers.
 */
public interface Authenticator {

    /**
     * The context of a request that is about to start. Called for every request, including
     * ApiVersions and the SASL APIs.
     *
     * @param clientId from the request header; empty if the client sent none
     * @throws io.kq.protocol.RejectedException the connection may not use this API yet, or its
     *     credentials have expired; the connection is closed
     */
    RequestContext admit(KafkaConnection connection, ApiKeys api, String clientId);

    /**
     * Whether the connection has a principal, which may be the anonymous one where that is allowed.
     * Until then its requests are limited to a small size, and it has limited time.
     *
     * <p>After SaslHandshake v0, a client sends bare SASL tokens. The connection presents them as
     * SaslAuthenticate v0 requests until this method returns true, so it must return false between
     * a successful handshake and the end of the first SASL exchange.
     */
    boolean isAuthenticated(KafkaConnection connection);
}
