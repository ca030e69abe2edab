package io.kq.broker.kerberos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsedTokensTest {

    private static final long NOW = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();

    @TempDir private Path directory;

    private UsedTokens open(int buckets) throws IOException {
        return new UsedTokens(directory.resolve("tokens"), buckets);
    }

    private static ByteBuffer token(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(0, number);
    }

    private static void assertRefused(UsedTokens tokens, int number, long now, String reason) {
        assertThatThrownBy(() -> tokens.use(token(number), now))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        refused -> assertThat(refused.code().isRetriable()).isTrue())
                .hasMessageContaining(reason);
    }

    @Test
    void aTokenStaysUsedWhenTheFileIsOpenedAgain() throws IOException {
        try (UsedTokens tokens = open(16)) {
            for (int i = 0; i < 100; i++) {
                tokens.use(token(i), NOW);
            }
        }
        try (UsedTokens tokens = open(16)) {
            for (int i = 0; i < 100; i++) {
                assertRefused(tokens, i, NOW + Duration.ofDays(1).toMillis(), "replay");
            }
            tokens.use(token(100), NOW);
        }
    }

    @Test
    void aFullTableRefusesNewTokensUntilItsOldestHasExpired() throws IOException {
        try (UsedTokens tokens = open(1)) {
            for (int i = 0; i < UsedTokens.BUCKET_ENTRIES; i++) {
                tokens.use(token(i), NOW + i * 1_000L);
            }
            long expiry = NOW + UsedTokens.RETENTION_MIN.toMillis();
            assertRefused(tokens, -1, expiry, "full");

            tokens.use(token(-1), expiry + 1_000);

            assertRefused(tokens, -2, expiry + 1_000, "full");
            for (int i = 1; i < UsedTokens.BUCKET_ENTRIES; i++) {
                assertRefused(tokens, i, expiry + 1_000, "replay");
            }
        }
    }

    @Test
    void entriesFromAClockThatWasFarAheadMakeRoom() throws IOException {
        try (UsedTokens tokens = open(1)) {
            for (int i = 0; i < UsedTokens.BUCKET_ENTRIES; i++) {
                tokens.use(token(i), NOW + Duration.ofDays(1).toMillis());
            }
            tokens.use(token(-1), NOW);
            assertRefused(tokens, -1, NOW, "replay");
        }
    }

    @Test
    void aTruncatedFileAdmitsNobody() throws IOException {
        try (UsedTokens tokens = open(1)) {
            Files.write(directory.resolve("tokens"), new byte[1]);
            assertRefused(tokens, 0, NOW, "cannot record");
        }
        assertThatThrownBy(() -> open(1)).hasMessageContaining("256 bytes");
    }
}
