package io.kq.broker.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.ManualClock;
import io.kq.runtime.RandomSource;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class PasswordSessionsTest {

    private static final String PASSWORD = "Basic YWxpY2U6c2VjcmV0";

    private final ManualClock clock = new ManualClock();
    private final PasswordSessions sessions = new PasswordSessions(clock, RandomSource.seeded(1));
    private final String session = sessions.open(PASSWORD);

    private byte[] sessionBytes() {
        return Base64.getUrlDecoder().decode(session.substring("Session ".length()));
    }

    private void assertRejected(String header, String message) {
        assertThatThrownBy(() -> sessions.resolve(header))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejection ->
                                assertThat(rejection.code()).isEqualTo(ErrorCode.UNAUTHENTICATED))
                .hasMessageContaining(message);
    }

    @Test
    void aSessionStandsForItsPasswordWithoutContainingIt() {
        assertThat(sessions.resolve(session)).isEqualTo(PASSWORD);
        assertThat(new String(sessionBytes(), ISO_8859_1)).doesNotContain("YWxpY2U6", "secret");
        assertThat(sessions.open(PASSWORD)).isNotEqualTo(session);
    }

    @Test
    void otherHeadersAreLeftToTheServices() {
        assertThat(sessions.resolve("Bearer x.y.z")).isEqualTo("Bearer x.y.z");
    }

    @Test
    void aSessionExpiresAfterTwelveHours() {
        clock.advance(Duration.ofHours(12));
        assertThat(sessions.resolve(session)).isEqualTo(PASSWORD);
        clock.advance(Duration.ofMillis(1));
        assertRejected(session, "expired");
    }

    @Test
    void closingASessionEndsOnlyThatOne() {
        String other = sessions.open(PASSWORD);
        sessions.close(other);
        sessions.close(other);
        assertRejected(other, "signed out");
        assertThat(sessions.resolve(session)).isEqualTo(PASSWORD);
    }

    @Test
    void aClosedSessionStaysClosedWhenItsNumberIsDropped() {
        String first = sessions.open(PASSWORD);
        String later = sessions.open(PASSWORD);
        sessions.close(first);
        for (int i = 0; i < PasswordSessions.CLOSED_MAX; i++) {
            sessions.close(sessions.open(PASSWORD));
        }
        assertRejected(first, "signed out");
        assertRejected(session, "signed out");
        assertThat(sessions.resolve(later)).isEqualTo(PASSWORD);
    }

    @Test
    void aSessionOfAnotherProcessIsRejected() {
        assertRejected(
                new PasswordSessions(clock, RandomSource.seeded(2)).open(PASSWORD), "restarted");
    }

    @Test
    void aDamagedSessionIsRejected() {
        for (int i = 0; i < sessionBytes().length; i++) {
            byte[] damaged = sessionBytes();
            damaged[i] ^= 1;
            assertRejected(
                    "Session " + Base64.getUrlEncoder().encodeToString(damaged), "does not know");
        }
        for (String malformed : new String[] {"Session ", "Session %", "Session AAAA"}) {
            assertRejected(malformed, "does not know");
        }
    }
}
