package io.kq.client.rpc.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.CallHeaders;
import io.kq.runtime.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialsTest {

    private static final NodeAddress HERE = new NodeAddress("127.0.0.1", 9092);
    private static final NodeAddress AWAY = new NodeAddress("10.0.0.7", 9092);

    @TempDir private Path directory;

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("token"), text);
    }

    private static Credentials read(Path token, NodeAddress... nodes) {
        return Credentials.read(
                Optional.empty(), Optional.of(token), Optional.empty(), List.of(nodes));
    }

    @Test
    void tokenNeverLeavesTheMachineInTheClear() throws IOException {
        Path token = file("a.b.c\n");
        assertThatThrownBy(() -> read(token, HERE, AWAY))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining("10.0.0.7:9092")
                .hasMessageContaining("TLS");
        Credentials credentials = read(token, HERE);
        Metadata here = new Metadata();
        credentials.sign(here, HERE);
        assertThat(here.get(CallHeaders.AUTHORIZATION)).isEqualTo("Bearer a.b.c");
        Metadata away = new Metadata();
        credentials.sign(away, AWAY);
        assertThat(away.keys()).as("an address that a node told").isEmpty();
    }

    @Test
    void whatIsNoTokenIsPointedOutWithoutShowingIt() throws IOException {
        for (String text : List.of("", "two words", "a\nb", "schlüssel")) {
            Path token = file(text);
            assertThatThrownBy(() -> read(token, HERE))
                    .isInstanceOf(RejectedException.class)
                    .hasMessageContaining("token");
        }
        assertThatThrownBy(() -> read(directory.resolve("nowhere"), HERE))
                .hasMessageContaining("nowhere");
    }

    @Test
    void replacedTokenIsUsedAndABrokenOneIsNot() throws IOException {
        ManualClock clock = new ManualClock();
        Path path = file("first");
        TokenFile token = TokenFile.open(path, clock);
        assertThat(token.value()).isEqualTo("first");
        file("second");
        Files.setLastModifiedTime(path, FileTime.fromMillis(1));
        clock.advance(Duration.ofSeconds(1));
        assertThat(token.value()).isEqualTo("second");
        file("");
        Files.setLastModifiedTime(path, FileTime.fromMillis(2));
        clock.advance(Duration.ofSeconds(1));
        assertThat(token.value()).isEqualTo("second");
    }

    @Test
    void tokenThatNoNodeWouldReadIsRefusedWithItsLength() {
        assertThatThrownBy(() -> read(file("a".repeat(40_000)), HERE))
                .hasMessageContainingAll("40000 characters", "limit is 30720");
    }
}
