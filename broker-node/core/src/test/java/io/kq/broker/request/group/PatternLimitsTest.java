package io.kq.broker.request.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import io.kq.protocol.RejectedException;
import io.kq.runtime.RandomSource;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on the regular expressions of subscriptions and filters. */
class PatternLimitsTest {

    private static final int SEEDS = Integer.getInteger("kq.seeds", 2_000);

    /** Each matches one character, and most look like a group or a count. */
    private static final List<String> ATOMS =
            List.of(
                    "a",
                    ".",
                    "\\(",
                    "\\)",
                    "\\\\",
                    "\\d",
                    "\\pL",
                    "\\p{Greek}",
                    "\\x{999}",
                    "[(]",
                    "[)]",
                    "[])]",
                    "[^]{99}(]",
                    "[\\])]",
                    "[[:alpha:])]",
                    "[!-[]",
                    "\\Q)\\E",
                    "\\Q[\\E");

    private static final List<String> OPENINGS = List.of("(", "(?:", "(?i:");

    /** These match nothing, so a count after them applies to what precedes them. */
    private static final List<String> FILLERS = List.of("", "", "(?i)", "\\Q\\E");

    /** A valid pattern, and the largest product of the counts around any of its atoms. */
    private record Sample(String text, long product) {}

    private static Sample sequence(RandomSource random, int depth) {
        StringBuilder text = new StringBuilder();
        long product = 1;
        for (int i = random.nextInt(3); i >= 0; i--) {
            Sample term = term(random, depth);
            text.append(term.text()).append(i > 0 && random.nextInt(4) == 0 ? "|" : "");
            product = Math.max(product, term.product());
        }
        return new Sample(text.toString(), product);
    }

    private static Sample term(RandomSource random, int depth) {
        Sample operand = new Sample(pick(random, ATOMS), 1);
        if (depth > 0 && random.nextInt(2) == 0) {
            Sample inner = sequence(random, depth - 1);
            operand = new Sample(pick(random, OPENINGS) + inner.text() + ")", inner.product());
        }
        String text = operand.text() + pick(random, FILLERS);
        if (random.nextInt(4) == 0) {
            return new Sample(text + pick(random, List.of("", "*", "+?")), operand.product());
        }
        int count = 1 + random.nextInt(20);
        String form = pick(random, List.of("{N}", "{N,}", "{0,N}", "{1,N}?"));
        return new Sample(text + form.replace("N", "" + count), operand.product() * count);
    }

    private static String pick(RandomSource random, List<String> options) {
        return options.get(random.nextInt(options.size()));
    }

    private static String rejection(String pattern) {
        try {
            GroupLimits.topicPattern(pattern);
            return "";
        } catch (RejectedException error) {
            return error.getMessage();
        }
    }

    @Test
    void acceptsAsManyJoinedPatternsAsKafkasProtocolCanCarry() {
        assertThat(rejection(joined("^shop\\.public\\.table_N\\..*", 1000))).isEmpty();
        assertThat(rejection(joined("^.*-ordersN", 1900))).isEmpty();
        assertThat(rejection(joined("^shop\\.public\\.table_N\\..*", 1100)))
                .contains("length in bytes", "32767");
        assertThat(rejection("é|".repeat(11_000))).contains("length in bytes");
        assertThat(rejection(joined("^tN", 2100))).contains("each character", "2000");
    }

    /** As librdkafka joins them. */
    private static String joined(String pattern, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> "(" + pattern.replace("N", "" + number) + ")")
                .collect(Collectors.joining("|"));
    }

    @Test
    void theMostAlternativesDoNotOverflowTheStack() {
        Pattern pattern = GroupLimits.pattern("pattern", joined(".*N", 1990));

        assertThat(pattern.matches("a1989")).isTrue();
        assertThat(pattern.matches("a")).isFalse();
    }

    @Test
    void aPatternMatchesTheSameWithoutItsCapturingGroups() {
        List<String> pieces =
                List.of(
                        "(", "(", ")", ")", "(?:", "(?i)", "(?P<n>", "[", "]", "[(-a]", "-", "\\",
                        "\\Q", "\\E", "|", "*", "?", "a", "a", ".", "^");
        List<String> texts = List.of("", "a", "A", "aa", "aA", "(", "(a", "-", "0", ":", "?", "a)");
        int compared = 0;
        for (long seed = 1; seed <= 10L * SEEDS; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(8); i >= 0; i--) {
                text.append(pick(random, pieces));
            }
            if (rejection(text.toString()).isEmpty()) {
                Pattern original = Pattern.compile(text.toString());
                Pattern plain = GroupLimits.pattern("pattern", text.toString());
                assertThat(plain.groupCount()).as("seed %d: %s", seed, text).isZero();
                assertThat(texts.stream().filter(plain::matches).toList())
                        .as("seed %d: %s", seed, text)
                        .isEqualTo(texts.stream().filter(original::matches).toList());
                compared += original.groupCount() > 0 ? 1 : 0;
            }
        }
        assertThat(compared).isGreaterThan(SEEDS / 20);
    }

    @Test
    void anErrorQuotesOnlyTheStartOfAPattern() {
        assertThat(rejection(joined("^tN", 1500) + "|("))
                .contains("not a valid")
                .hasSizeLessThan(300);
    }

    @Test
    void manyUnicodeClassesAreRejected() {
        assertThat(rejection("[" + "\\pL\\PN".repeat(251) + "]"))
                .contains("Unicode classes", "502");
        assertThat(rejection("\\\\p".repeat(501))).isEmpty();
    }

    @Test
    @Tag("heavy")
    void longClassOrDeepNestingDoesNotOverflowTheStack() {
        assertThat(rejection("[" + "a|".repeat(4_900) + "]")).isEmpty();
        assertThat(rejection("(".repeat(4_900) + "a" + ")".repeat(4_900)))
                .contains("the maximum is");
        assertThat(rejection("(".repeat(1_999) + "a" + ")".repeat(1_999)))
                .contains("the maximum is");
        assertThat(rejection("(".repeat(9_999))).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}",
                "[a-z]{1,32}-[a-z0-9-]{1,64}",
                "(a{100}|b{100}){10}",
                "a{1000}b{1000}c{1000}",
                "a\\{999}\\{999}",
                "\\Q(a{99}){99}"
            })
    void countsInSequenceDoNotMultiply(String pattern) {
        assertThat(rejection(pattern)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(a{100}){11}", "((a{10})+b){101,}", "a{100}(?i){100}"})
    void nestedCountsMultiply(String pattern) {
        assertThat(rejection(pattern)).contains("nested repetitions", "1000");
    }

    @Test
    void rejectsExactlyThePatternsWhoseNestedCountsExceedTheLimit() {
        int accepted = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Sample sample = sequence(RandomSource.seeded(seed), 2);
            String rejection = rejection(sample.text());
            assertThat(rejection.contains("nested repetitions"))
                    .as("seed %d: %s %s", seed, sample, rejection)
                    .isEqualTo(sample.product() > 1000);
            assertThat(rejection).as("seed %d: %s", seed, sample).doesNotContain("not a valid");
            accepted += rejection.isEmpty() ? 1 : 0;
        }
        assertThat(accepted).isBetween(SEEDS / 2, SEEDS - 1);
    }

    @Test
    void anyTextIsRejectedOrCompilesToASmallProgram() {
        List<String> pieces =
                List.of(
                        "(", ")", ")", "(?", "(?:", "(?i)", "(?P<n>", "[", "]", "[:", ":]", "^",
                        "-", "\\", "\\Q", "\\E", "\\p{", "\\x{", "{", "}", "{900}", "{0,90}",
                        "{90,}", "|", "*", "?", "a");
        for (long seed = 1; seed <= 10L * SEEDS; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(10); i >= 0; i--) {
                text.append(pick(random, pieces));
            }
            if (rejection(text.toString()).isEmpty()) {
                assertThat(Pattern.compile(text.toString()).programSize())
                        .as("seed %d: %s", seed, text)
                        .isLessThan(10_000);
            }
        }
    }

    /** RE2/J's matcher recurses once for each instruction in a row that consumes nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"a?", "()", "(a*)", "^", "(?:|a)"})
    void theLargestAcceptedPatternDoesNotOverflowTheStack(String optional) {
        String largest = "";
        for (int count = 1; count <= 1000; count++) {
            String pattern = "(?:" + optional.repeat(2) + "){" + count + "}";
            if (!rejection(pattern).isEmpty()) {
                break;
            }
            largest = pattern;
        }
        assertThat(largest).isNotEmpty();
        assertThat(GroupLimits.pattern("pattern", largest).matches("b")).isFalse();
    }

    @Test
    void longExpansionIsRejected() {
        assertThatThrownBy(() -> GroupLimits.topicPattern("a{1000}".repeat(5)))
                .hasMessageContaining("is 5000; the maximum is 4000.");
        assertThat(rejection("a{1000}|".repeat(50))).contains("the maximum is 40000.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(?:.*){1000}",
                "(?:.?){999}",
                ".*.{200}.{200}",
                "(?:^|a){500}",
                "(?:\\b[a-z]*){200}",
                ".*(?:a{200}|.{200})"
            })
    void aPatternWithManyElementsActiveAtOnceIsRejected(String pattern) {
        assertThat(rejection(joined(pattern, 7))).contains("each character", "2000");
    }

    @Test
    void repetitionsThatAreWrittenOutByHandCountToo() {
        assertThat(rejection(joined(".*".repeat(500), 5))).contains("each character");
    }

    @Test
    void longPatternsOfTheUsualKindsAreAccepted() {
        assertThat(
                        List.of(
                                "[a-zA-Z0-9._-]{1,249}",
                                "(dev|prod)-[a-z0-9]{1,249}",
                                "[a-z]+\\.[a-z]{1,249}",
                                "(^team-a.*)|".repeat(80) + "(^b.*)",
                                ".*-orders|".repeat(99) + "b",
                                ".*\\.(" + "orders|".repeat(140) + "b)"))
                .allSatisfy(pattern -> assertThat(rejection(pattern)).isEmpty());
    }
}
