package io.kq.protocol.rpc.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeTlsTest {

    private static final String MAPPING = "7f3a1c000000-7f3a1c014000 r--p 00000000 00:2f 1049    ";

    @Test
    void muslIsRecognizedByItsLoader(@TempDir Path directory) throws IOException {
        Path maps = directory.resolve("maps");
        assertThat(NativeTls.usesMusl(maps)).as("without /proc").isFalse();

        Files.writeString(maps, MAPPING + "/usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2\n");
        assertThat(NativeTls.usesMusl(maps)).isFalse();

        Files.writeString(maps, MAPPING + "/lib/ld-musl-aarch64.so.1\n");
        assertThat(NativeTls.usesMusl(maps)).isTrue();
    }
}
