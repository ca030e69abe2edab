package io.kq.broker.rpc.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** docs/reference/access.md says what the code says. */
class AccessReferenceTest {

    @Test
    void referenceIsWhatTheCodeSays() throws IOException {
        Path page = Path.of("../..", "docs", "reference", "access.md");
        if (Boolean.getBoolean("kq.write.reference")) {
            Files.writeString(page, AccessReference.markdown(), UTF_8);
        }
        assertThat(Files.readString(page, UTF_8))
                .as("run this test with -Dkq.write.reference=true to write it anew")
                .isEqualTo(AccessReference.markdown());
    }
}
