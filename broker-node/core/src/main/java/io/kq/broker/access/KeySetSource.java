package io.kq.broker.access;

import com.nimbusds.jose.jwk.JWKSet;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Where the public keys of the token issuer come from. */
interface KeySetSource {

    /** How often {@link #poll} wants to be called. */
    Duration pollInterval();

    /**
     * Loads the keys if that is due. May block; one thread.
     *
     * @return empty: nothing was attempted, so the outcome of the last attempt stands
     * @throws IOException the keys cannot be loaded; the message names their location
     */
    Optional<JWKSet> poll() throws IOException;

    /**
     * Reports a token whose key is not loaded. Never blocks; any thread.
     *
     * @return whether a later {@link #poll} may still bring the key, so that the client should
     *     retry
     */
    boolean request(String keyId);
}
