package io.kq.runtime.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SystemErrorTest {

    @Test
    @EnabledOnOs(OS.LINUX)
    void eachErrorIsProvokedAndToldFromTheOthers() {
        for (SystemError error : SystemError.values()) {
            IOException failure = new IOException("write: " + error.localText().orElseThrow());
            assertThat(Arrays.stream(SystemError.values()))
                    .filteredOn(each -> each.messageIn(failure).isPresent())
                    .containsExactly(error);
        }
    }

    @Test
    void translatedMessageIsRecognizedByTheLocalText() {
        Optional<String> local = Optional.of("Aucun espace disponible");
        Throwable full = new UncheckedIOException(new IOException("/a: Aucun espace disponible"));

        assertThat(SystemError.NO_SPACE.messageIn(full, local)).isPresent();
        assertThat(SystemError.NO_SPACE.messageIn(new IOException("Erreur d'E/S"), local))
                .isEmpty();
    }
}
