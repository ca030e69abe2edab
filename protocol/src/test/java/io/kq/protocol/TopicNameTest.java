package io.kq.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopicNameTest {

    @ParameterizedTest
    @ValueSource(strings = {"a", "first_topic", "A.b-C_9", "...", "-", "_"})
    void takesKafkasNames(String name) {
        assertThat(TopicName.problem(name)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "a b", "a/b", "tópic", "a\n", "a:b", "\u0000"})
    void refusesWhatKafkaRefuses(String name) {
        assertThat(TopicName.problem(name)).isPresent();
    }

    @Test
    void takes249CharactersAndNoMore() {
        assertThat(TopicName.problem("x".repeat(249))).isEmpty();
        assertThat(TopicName.problem("x".repeat(250)))
                .hasValueSatisfying(p -> assertThat(p).contains("250"));
    }

    @Test
    void namesThePlaceOfTheWrongCharacter() {
        assertThat(TopicName.problem("ab cd").orElse("")).contains("character 3");
    }

    @Test
    void namesThatDifferInDotsAndUnderscoresCollide() {
        assertThat(collision("a.b", "a_b")).contains("a_b");
        assertThat(collision("a.b", "a.b", "a-b", "a_bc", "a_", "a")).isEmpty();
    }

    @Test
    void onlyNamesWithDotsOrUnderscoresCanCollide() {
        assertThat(TopicName.canCollide("a.b")).isTrue();
        assertThat(TopicName.canCollide("a_b")).isTrue();
        assertThat(TopicName.canCollide("a-b")).isFalse();
    }

    @Test
    void aCollisionIsFoundBehindNamesThatOnlyBeginAlike() {
        assertThat(collision("a.b.c", "a.b.d", "a.b_cc", "a_b.b", "a_b_c")).contains("a_b_c");
        assertThat(collision("_a__", "._", ".a._", ".a..x")).contains(".a._");
    }

    @Test
    void notEverySpellingOfALongNameIsTried() {
        assertThat(collision(".".repeat(249), "_".repeat(248) + "x")).isEmpty();
    }

    private static Optional<String> collision(String name, String... others) {
        return TopicName.collision(name, new TreeSet<>(List.of(others)));
    }
}
