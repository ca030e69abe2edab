package io.kq.conformance;

import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_ADMIN;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_ADMIN_PASSWORD;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_USER1;
import static org.apache.kafka.common.test.JaasUtils.KAFKA_PLAIN_USER1_PASSWORD;

import io.kq.broker.access.TokenIssuer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.security.plain.PlainLoginModule;

/**
 * The two users that Kafka's test clusters have in a JAAS file. In kq they are SCRAM users, whose
 * passwords PLAIN accepts too. The super user creates them with a token.
 */
final class SaslUsers {

    private final TokenIssuer issuer = TokenIssuer.make();
    private final Path keys;

    SaslUsers(Path directory) {
        keys = issuer.publish(directory.resolve("jwks.json"));
    }

    List<String> nodeSettings(String listener) {
        return List.of(
                "listener.security.protocol.map=" + listener + ":SASL_PLAINTEXT",
                "authorization.enabled=true",
                "super.users=User:" + KAFKA_PLAIN_ADMIN,
                "auth.password.enabled=true",
                "auth.jwks.file=" + keys,
                "auth.jwt.issuer=" + TokenIssuer.ISSUER,
                "auth.jwt.audience=" + TokenIssuer.AUDIENCE);
    }

    void create(String bootstrapServers) {
        String token =
                issuer.token(
                        KAFKA_PLAIN_ADMIN,
                        System.currentTimeMillis() + Duration.ofHours(1).toMillis());
        String login =
                "%s required username=\"token\" password=\"%s\";"
                        .formatted(PlainLoginModule.class.getName(), token);
        try (Admin admin =
                Admin.create(
                        Map.of(
                                "bootstrap.servers",
                                bootstrapServers,
                                "security.protocol",
                                "SASL_PLAINTEXT",
                                "sasl.mechanism",
                                "PLAIN",
                                "sasl.jaas.config",
                                login))) {
            admin.alterUserScramCredentials(
                            List.of(
                                    user(KAFKA_PLAIN_ADMIN, KAFKA_PLAIN_ADMIN_PASSWORD),
                                    user(KAFKA_PLAIN_USER1, KAFKA_PLAIN_USER1_PASSWORD)))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    private static UserScramCredentialUpsertion user(String name, String password) {
        return new UserScramCredentialUpsertion(
                name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), password);
    }
}
