package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CleanShutdownTest {

    @TempDir Path first;
    @TempDir Path second;

    private CleanShutdown proof;

    @BeforeEach
    void stopCleanly() throws IOException {
        proof = new CleanShutdown(List.of(first, second), "c");
        proof.record(7);
    }

    @Test
    void survivesAProcessThatNeverRegistered() throws IOException {
        proof.record(CleanShutdown.NO_EPOCH);

        assertThat(proof.brokerEpoch()).isEqualTo(7);
    }

    @Test
    void oneRestoredVolumeOfTwoVoidsIt() throws IOException {
        new CleanShutdown(List.of(second), "c").record(3);

        assertThat(proof.brokerEpoch()).isEqualTo(CleanShutdown.NO_EPOCH);
    }

    @Test
    void damageVoidsIt() throws IOException {
        Files.writeString(second.resolve("broker-epoch"), "7");

        assertThat(proof.brokerEpoch()).isEqualTo(CleanShutdown.NO_EPOCH);
    }

    @Test
    void staysRevokedUntilARegisteredProcessStops() throws IOException {
        proof.revoke();
        proof.record(CleanShutdown.NO_EPOCH);
        assertThat(proof.brokerEpoch()).isEqualTo(CleanShutdown.NO_EPOCH);

        proof.record(9);
        assertThat(proof.brokerEpoch()).isEqualTo(9);
    }
}
