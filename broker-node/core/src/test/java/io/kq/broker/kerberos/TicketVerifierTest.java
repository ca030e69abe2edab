package io.kq.broker.kerberos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.KerberosNames;
import io.kq.broker.listener.KerberosRules;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import javax.security.auth.kerberos.KerberosKey;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What needs no KDC. The rest is in {@code KerberosIT}. */
class TicketVerifierTest {

    private final Clock clock = Clock.system();
    private final TicketBudget budget = new TicketBudget(clock.nanoTime());

    @TempDir private Path directory;

    private TicketVerifier verifier(String principal) throws IOException {
        Path keytab =
                Files.write(
                        directory.resolve("keytab"),
                        KeytabFileTest.keytab(RandomSource.seeded(1), List.of(principal)));
        KerberosRules rules =
                new KerberosRules(
                        keytab, "kafka", Optional.empty(), KerberosNames.parse("DEFAULT"));
        TicketVerifier verifier =
                new TicketVerifier(rules, "R", false, budget, budget, Optional.empty(), clock);
        verifier.keys().refresh();
        return verifier;
    }

    private static void assertRefused(
            TicketVerifier verifier, String host, ErrorCode code, String reason) {
        byte[] token = TicketLabelTest.token(host, false);
        for (ThrowingCallable login :
                List.<ThrowingCallable>of(
                        () -> verifier.accept(token, "busy"),
                        () -> verifier.startSasl(token, "busy"))) {
            assertThatThrownBy(login)
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            failed -> assertThat(failed.code()).isEqualTo(code))
                    .hasMessageContaining(reason);
        }
    }

    @Test
    void withoutKeysClientsRetry() throws IOException {
        assertRefused(
                verifier("other/a@R"), "a", ErrorCode.TOKEN_EXPIRED, "no key of the service kafka");
    }

    @Test
    void aTicketForANewerKeyIsReportedForAMinute() throws IOException {
        ServiceKeys keys = verifier("kafka/a@R").keys();
        int newest =
                keys.current().stream().mapToInt(KerberosKey::getVersionNumber).max().orElseThrow();

        keys.noteFailed(new TicketLabel("kafka/a@R", newest, ByteBuffer.allocate(0)), 0);
        assertThat(keys.missingKey(0)).isEmpty();

        keys.noteFailed(new TicketLabel("kafka/a@R", newest + 1, ByteBuffer.allocate(0)), 0);
        assertThat(keys.missingKey(Duration.ofSeconds(59).toNanos()).orElseThrow())
                .contains("key version " + (newest + 1) + " of kafka/a@R");
        assertThat(keys.missingKey(Duration.ofSeconds(60).toNanos())).isEmpty();
    }

    @Test
    void onlyTheExactServiceGetsAsFarAsTheBudget() throws IOException {
        TicketVerifier verifier = verifier("kafka/a@R");
        for (int i = 0; i < 100_000; i++) {
            budget.charge("busy", true, clock.nanoTime() + 60_000_000_000L);
        }
        assertRefused(verifier, "a", ErrorCode.QUOTA_EXCEEDED, "Too many");
        for (String host : List.of("b", "A", "a@R", "a".repeat(60_000))) {
            assertRefused(verifier, host, ErrorCode.UNAUTHENTICATED, "no key of that service");
        }
    }

    @Test
    void aBusyAddressLeavesTheOthersTheirShare() {
        TicketBudget fresh = new TicketBudget(0);
        assertThat(admitted(fresh, i -> "busy", true)).isBetween(10_400, 10_402);
        assertThat(admitted(fresh, i -> "quiet", true)).isBetween(400, 401);
    }

    @Test
    void manyAddressesAreLimitedTogetherAndRejectedTokensLeaveTheReserve() {
        TicketBudget fresh = new TicketBudget(0);
        assertThat(admitted(fresh, i -> "stranger" + i % 50, false)).isBetween(30_000, 30_100);
        assertThat(admitted(fresh, i -> "user" + i, true)).isBetween(10_000, 10_001);
    }

    private static int admitted(
            TicketBudget budget, IntFunction<String> address, boolean isAccepted) {
        int count = 0;
        for (int i = 0; i < 50_000; i++) {
            if (budget.waitNanos(address.apply(i), 0) == 0) {
                budget.charge(address.apply(i), isAccepted, 0);
                count++;
            }
        }
        return count;
    }
}
