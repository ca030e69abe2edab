package io.kq.broker.kafka.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.kafka.security.sasl.SaslExchange.Step;
import io.kq.broker.login.AuthenticationException;
import io.kq.broker.login.Authenticators;
import io.kq.broker.login.PasswordVerifier;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In a nonce of these tests, {client} is the client's and {both} is the server's response. */
class ScramExchangeTest {

    private static final ScramMechanism MECHANISM = ScramMechanism.SCRAM_SHA_256;
    private static final ScramCredential SECRET =
            ScramCredential.ofPassword(MECHANISM, "secret", 4096);
    private static final String USER = "a,b=c";

    private static ScramExchange exchange() {
        ManualClock clock = new ManualClock();
        PasswordVerifier passwords =
                new PasswordVerifier(
                        user -> user.equals(USER) ? List.of(SECRET) : List.of(),
                        Optional::empty,
                        clock,
                        RandomSource.seeded(1));
        return new ScramExchange(
                Authenticators.of(Optional.empty(), Optional.of(passwords), clock), MECHANISM);
    }

    private static ClientFirstMessage first(String user) {
        return new ClientFirstMessage(ScramFormatter.saslName(user), "nonce", Map.of());
    }

    /** Sends the first message, and returns the final one, correctly signed. */
    private static byte[] proof(ScramExchange exchange, String user, String password, String nonce)
            throws Exception {
        ScramFormatter formatter =
                new ScramFormatter(
                        org.apache.kafka.common.security.scram.internals.ScramMechanism
                                .SCRAM_SHA_256);
        ClientFirstMessage first = first(user);
        var challenge = new ServerFirstMessage(exchange.evaluate(first.toBytes()).challenge());
        var last =
                new ClientFinalMessage(
                        "n,,".getBytes(UTF_8),
                        nonce.replace("{client}", first.nonce())
                                .replace("{both}", challenge.nonce()));
        byte[] salted =
                formatter.saltedPassword(password, challenge.salt(), challenge.iterations());
        last.proof(formatter.clientProof(salted, first, challenge, last));
        return last.toBytes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{both}", "{client}{both}"})
    void theNonceOfTheRfcAndThatOfOldLibrdkafkaLogIn(String nonce) throws Exception {
        ScramExchange exchange = exchange();

        Step step = exchange.evaluate(proof(exchange, USER, "secret", nonce));

        assertThat(step.identity().orElseThrow().principal()).hasToString("User:" + USER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a,b=c   | secret | {client}
                    a,b=c   | secret | x{both}
                    a,b=c   | secret | {both}x
                    a,b=c   | wrong  | {both}
                    a,b=c   | wrong  | {client}{both}
                    unknown | secret | {both}
                    """)
    void anotherNoncePasswordOrUserIsRejected(String user, String password, String nonce)
            throws Exception {
        ScramExchange exchange = exchange();
        byte[] proof = proof(exchange, user, password, nonce);

        assertThatThrownBy(() -> exchange.evaluate(proof))
                .isInstanceOf(AuthenticationException.class);
    }

    @Test
    void aProofCannotBeReplayed() throws Exception {
        byte[] recorded = proof(exchange(), USER, "secret", "{client}{both}");
        ScramExchange second = exchange();
        second.evaluate(first(USER).toBytes());

        assertThatThrownBy(() -> second.evaluate(recorded))
                .isInstanceOf(AuthenticationException.class);
    }
}
