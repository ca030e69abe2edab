package io.kq.client.properties;

import java.util.Map;

/** {@code security.protocol}. */
enum SecurityProtocol {
    /** The other settings decide. */
    UNSET,
    PLAINTEXT,
    SSL,
    SASL_PLAINTEXT,
    SASL_SSL;

    static final String KEY = "security.protocol";

    static SecurityProtocol of(PropertyValues values) {
        return values.choice(
                        KEY,
                        Map.of(
                                "plaintext", PLAINTEXT,
                                "ssl", SSL,
                                "sasl_plaintext", SASL_PLAINTEXT,
                                "sasl_ssl", SASL_SSL),
                        "PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL")
                .orElse(UNSET);
    }

    boolean forbidsTls() {
        return this == PLAINTEXT || this == SASL_PLAINTEXT;
    }

    boolean usesSasl() {
        return this == SASL_PLAINTEXT || this == SASL_SSL;
    }
}
