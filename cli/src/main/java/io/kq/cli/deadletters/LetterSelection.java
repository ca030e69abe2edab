package io.kq.cli.deadletters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.admin.DeadLetter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select dead letters. A letter must match all that are given. */
final class LetterSelection {

    @Option(names = "--topic", paramLabel = "T", description = "Only those from this topic.")
    @Nullable String topic;

    @Option(
            names = "--partition",
            paramLabel = "P",
            description = "Only those from this source partition.")
    @Nullable Integer partition;

    @Option(
            names = "--offset",
            paramLabel = "N",
            split = ",",
            description = "Only those from these source offsets.")
    List<Long> offsets = new ArrayList<>();

    @Option(names = "--key", paramLabel = "K", description = "Only those with this key.")
    @Nullable String key;

    boolean isAll() {
        return topic == null && partition == null && offsets.isEmpty() && key == null;
    }

    List<DeadLetter> from(DeadLetter.Page page) {
        return page.letters().stream().filter(this::matches).toList();
    }

    private boolean matches(DeadLetter letter) {
        DeadLetter.Source source = letter.source();
        return (topic == null || topic.equals(source.partition().topic()))
                && (partition == null || partition == source.partition().partition())
                && (offsets.isEmpty() || offsets.contains(source.offset()))
                && (key == null || hasKey(letter, key.getBytes(UTF_8)));
    }

    private static boolean hasKey(DeadLetter letter, byte[] key) {
        return letter.original().filter(record -> Arrays.equals(record.key(), key)).isPresent();
    }
}
