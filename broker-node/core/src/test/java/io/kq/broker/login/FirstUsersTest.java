package io.kq.broker.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.StartRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstUsersTest {

    private static FirstUsers read(String... settings) {
        return FirstUsers.read(
                ConfigSources.ofNode().read(Optional.empty(), Map.of(), List.of(settings)));
    }

    private static void assertRefused(String why, String... settings) {
        assertThatThrownBy(() -> read(settings))
                .isInstanceOfSatisfying(
                        StartRefusedException.class,
                        refusal ->
                                assertThat(refusal.forPeople())
                                        .contains("auth.bootstrap.users", why)
                                        .doesNotContain("hunter2"));
    }

    @Test
    void aPasswordIsTheRestOfItsLine(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("users");
        Files.writeString(file, "\uFEFF# first users\r\n\r\nadmin= a=\\b #ü \r\n");

        assertThat(read("auth.bootstrap.users.file=" + file).credentials())
                .containsOnlyKeys("admin")
                .extractingByKey("admin")
                .satisfies(
                        both -> assertThat(both).hasSize(2).allMatch(c -> c.matches(" a=\\b #ü ")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"hunter2", "b=", "=hunter2", "b =hunter2", "ANONYMOUS=hunter2", "a=hunter2"})
    void aBadLineIsNamedByItsNumberOnly(String line) {
        assertRefused("2", "auth.bootstrap.users=a=hunter2\n" + line);
    }

    @Test
    void aSourceThatGivesNoUsersOrTooManyIsRefused(@TempDir Path directory) {
        assertRefused("no user", "auth.bootstrap.users=# hunter2");
        assertRefused("absent", "auth.bootstrap.users.file=" + directory.resolve("absent"));
        assertRefused("both set", "auth.bootstrap.users.file=f", "auth.bootstrap.users=a=hunter2");
        assertRefused(
                "more than 100 users",
                IntStream.rangeClosed(0, FirstUsers.COUNT_MAX)
                        .mapToObj(i -> "user" + i + "=hunter2")
                        .collect(Collectors.joining("\n", "auth.bootstrap.users=", "")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b=\"hunter2\"",
                "b='hunter2'",
                "b=hunter2  # May",
                "b=hunter2 ",
                "b= hunter2",
                "export b=hunter2",
                "jürgen=hunter2"
            })
    void aDoubtfulLineGetsAWarningWithItsNumber(String line) {
        assertThat(read("auth.bootstrap.users=a=it's#1 ok\n" + line + "\nc=d").warnings())
                .singleElement()
                .asString()
                .contains("line 2")
                .doesNotContain("hunter2");
    }
}
