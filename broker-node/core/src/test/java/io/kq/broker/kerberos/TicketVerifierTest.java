package io.kq.broker.kerberos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.KerberosNames;
import io.kq.broker.listener.KerberosRules;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.TokenBucket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What needs no KDC. The rest is in {@code KerberosIT}. */
class TicketVerifierTest {

    private final Clock clock = Clock.system();
    private final TokenBucket headerTokens =
            new TokenBucket(1, Duration.ofSeconds(1), clock.nanoTime());
    private final TicketVerifier verifier =
            new TicketVerifier(
                    new KerberosRules(
                            Path.of("absent"),
                            "kafka",
                            Optional.empty(),
                            KerberosNames.parse("DEFAULT")),
                    "R",
                    false,
                    headerTokens,
                    clock);

    @Test
    void withoutKeysClientsRetryAndUseUpNoBudget() {
        assertThatThrownBy(() -> verifier.accept(new byte[1]))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        failed -> assertThat(failed.code().isRetriable()).isTrue())
                .hasMessageContaining("no key of the service kafka");
        assertThat(headerTokens.isFull(clock.nanoTime())).isTrue();
    }

    @Test
    void headerTokensAboveTheLimitAreRefusedUnverified() {
        headerTokens.take(10_000, clock.nanoTime());
        assertThatThrownBy(() -> verifier.accept(new byte[1]))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        failed -> assertThat(failed.code()).isEqualTo(ErrorCode.QUOTA_EXCEEDED));
    }
}
