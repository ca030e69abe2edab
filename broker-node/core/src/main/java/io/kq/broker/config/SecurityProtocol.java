package io.kq.broker.config;

/** Kafka's four security protocols: with or without TLS, and with or without a login. */
public enum SecurityProtocol {
    PLAINTEXT,
    SSL,
    SASL_PLAINTEXT,
    SASL_SSL;

    public boolean hasTls() {
        return this == SSL || this == SASL_SSL;
    }

    public boolean hasSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }
}
