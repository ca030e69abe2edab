package io.kq.cli.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.kq.cli.failure.CommandFailure;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.text.SavedForms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListFileTest {

    private static final String ITEM = "{\"Topic\": \"t\", \"partition\": 0, \"offset\": 60}";

    @TempDir private Path directory;

    private Map<TopicPartition, Long> read(byte[] content) throws IOException {
        return OffsetFile.read(Files.write(directory.resolve("f.json"), content));
    }

    @Test
    void everySavedFormGivesTheSameOffsets() throws IOException {
        for (var form : SavedForms.of("{\n\"partitions\": [\n" + ITEM + "\n]}\n\n").entrySet()) {
            assertThat(read(form.getValue()))
                    .as(form.getKey())
                    .containsOnly(entry(new TopicPartition("t", 0), 60L));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"topic\":\"t\",\"partition\":1,\"offset\":1,\"offset\":9}]}|\"offset\" is given"
                        + " twice",
                "{\"topic\":\"t\",\"partition\":1,\"offset\":1.5}]}|$.partitions[1].offset has the"
                        + " wrong type",
                "{\"topic\":\"K\u00f6ln\"}]}|it is not UTF-8 text",
                "]}|a missing or extra comma",
                "{|it ends too early"
            })
    void errorNamesTheLineAndTheCause(String rest, String cause) {
        assertThatThrownBy(() ->
                        read(("{\"partitions\":[" + ITEM + ",\r" + rest).getBytes(ISO_8859_1)))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll("f.json line 2: ", cause);
    }
}
