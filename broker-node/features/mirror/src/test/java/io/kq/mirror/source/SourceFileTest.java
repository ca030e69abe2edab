package io.kq.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceFileTest {

    @TempDir private Path directory;

    private SourceFile read(String line) throws IOException {
        Files.writeString(directory.resolve("old.properties"), "bootstrap.servers=a:1\n" + line);
        return SourceFile.read(directory, "old");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kq.copy.users=true # hidden",
                "kq.copy.users=hidden",
                "sasl.mechanism=\"hidden\"",
                "schema.registry.url='http://user:hidden@registry'",
                "ssl.truststore.location=C:\\hidden\\trust.jks"
            })
    void rejectsAValueThatWouldBeMisreadWithoutQuotingIt(String line) {
        assertThatThrownBy(() -> read(line))
                .isInstanceOf(SourceException.class)
                .hasMessageContaining("line 2: " + line.substring(0, line.indexOf('=')))
                .hasMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sasl.jaas.config", "ssl.key.password", "basic.auth.user.info"})
    void takesASecretAsItIs(String key) throws IOException {
        assertThat(read(key + "='a #b").find(key)).contains("'a #b");
    }
}
