package io.kq.broker.config.translation;

import static io.kq.broker.config.translation.SaslTranslation.HANDLER;
import static io.kq.broker.config.translation.SaslTranslation.JAAS;

import io.kq.runtime.text.Property;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Translates the token rules of OAUTHBEARER, of which a node has one set for all listeners. */
final class OAuthTranslation {

    static final String MECHANISM = "OAUTHBEARER";

    private static final String JWKS = "sasl.oauthbearer.jwks.endpoint.url";
    private static final String ISSUER = "sasl.oauthbearer.expected.issuer";
    private static final String AUDIENCE = "sasl.oauthbearer.expected.audience";
    private static final String CLAIM = "sasl.oauthbearer.sub.claim.name";
    private static final String SKEW = "sasl.oauthbearer.clock.skew.seconds";
    private static final String REFRESH = "sasl.oauthbearer.jwks.endpoint.refresh.ms";
    private static final String VALIDATOR = "sasl.oauthbearer.jwt.validator.class";

    static final Set<String> KEYS = Set.of(JWKS, ISSUER, AUDIENCE, CLAIM, SKEW, REFRESH, VALIDATOR);

    private static final String PACKAGE = "org.apache.kafka.common.security.oauthbearer.";
    private static final Set<String> HANDLERS =
            Set.of(
                    PACKAGE + "OAuthBearerValidatorCallbackHandler",
                    PACKAGE + "secured.OAuthBearerValidatorCallbackHandler");
    private static final Set<String> VALIDATORS =
            Set.of(PACKAGE + "DefaultJwtValidator", PACKAGE + "BrokerJwtValidator");

    private static final long NODE_SKEW_SECONDS = 30;
    private static final long NODE_REFRESH_MILLIS = 300_000;

    private final KafkaFile file;
    private final Draft draft;

    OAuthTranslation(KafkaFile file, Draft draft) {
        this.file = file;
        this.draft = draft;
    }

    /** {@code lineOf} gives the line that is at fault if a listener lacks a setting. */
    void run(List<KafkaListener> listeners, Function<KafkaListener, Property> lineOf) {
        for (KafkaListener listener : listeners) {
            Property mechanisms = lineOf.apply(listener);
            validator(listener, mechanisms);
            required(listener, JWKS, mechanisms).ifPresent(this::keys);
            required(listener, ISSUER, mechanisms)
                    .ifPresent(line -> draft.set(line, "auth.jwt.issuer", KafkaFile.value(line)));
            required(listener, AUDIENCE, mechanisms).ifPresent(this::audience);
            // The default is set too, so that it conflicts with another listener's claim.
            Optional<Property> claim = find(listener, CLAIM);
            draft.set(
                    claim.orElse(mechanisms),
                    "auth.jwt.claim",
                    claim.map(KafkaFile::value).orElse("sub"));
            atLeast(listener, SKEW, NODE_SKEW_SECONDS, "accepts a token for 30 s after it expires");
            atLeast(listener, REFRESH, NODE_REFRESH_MILLIS, "refreshes the keys every 5 minutes");
        }
        draft.noteRest(file.linesOf(KEYS), "it has no effect on a client listener");
    }

    private Optional<Property> find(KafkaListener listener, String key) {
        return file.find(listener, MECHANISM, key).filter(line -> !KafkaFile.value(line).isEmpty());
    }

    private Optional<Property> required(KafkaListener listener, String key, Property otherwise) {
        Optional<Property> line = find(listener, key);
        if (line.isEmpty()) {
            draft.refuse(otherwise, "kq needs " + key + " for " + listener.kafkaName());
        }
        return line;
    }

    private void validator(KafkaListener listener, Property mechanisms) {
        // Kafka ignores a handler that is not set for this mechanism on this listener.
        Optional<Property> handler = file.findOwn(listener, MECHANISM, HANDLER);
        if (handler.isEmpty()) {
            draft.refuse(
                    mechanisms,
                    "without a "
                            + HANDLER
                            + ", "
                            + listener.kafkaName()
                            + " accepts only unsigned tokens, and kq only signed ones");
        }
        handler.ifPresent(line -> requireOneOf(HANDLERS, line));
        find(listener, VALIDATOR).ifPresent(line -> requireOneOf(VALIDATORS, line));
        file.findOwn(listener, MECHANISM, JAAS)
                .filter(line ->
                        line.value().contains("ssl.") && file.find("auth.jwks.ca").isEmpty())
                .ifPresent(line ->
                        draft.refuse(
                                line,
                                "it has TLS options for the identity provider, and a node"
                                        + " trusts the JVM's CAs. Set auth.jwks.ca"));
    }

    private void requireOneOf(Set<String> classNames, Property line) {
        if (classNames.contains(KafkaFile.value(line))) {
            draft.note(line, "a node validates tokens itself");
        } else {
            draft.refuse(
                    line,
                    "kq loads no plug-ins. It checks only a token's signature, issuer, audience and"
                            + " lifetime");
        }
    }

    private void keys(Property line) {
        String url = KafkaFile.value(line);
        draft.set(
                line,
                url.startsWith("file:") ? "auth.jwks.file" : "auth.jwks.url",
                url.replaceFirst("^file:(//)?", ""));
    }

    private void audience(Property line) {
        List<String> audiences = KafkaFile.list(line.value());
        if (audiences.size() == 1) {
            draft.set(line, "auth.jwt.audience", audiences.get(0));
        } else {
            draft.refuse(line, "kq accepts one audience. Choose it with auth.jwt.audience");
        }
    }

    private void atLeast(KafkaListener listener, String key, long nodes, String behaviour) {
        find(listener, key)
                .ifPresent(line -> {
                    if (KafkaFile.number(KafkaFile.value(line)).orElse(0L) < nodes) {
                        draft.refuse(line, "it is stricter than a node, which " + behaviour);
                    } else {
                        draft.note(line, "a node " + behaviour);
                    }
                });
    }
}
