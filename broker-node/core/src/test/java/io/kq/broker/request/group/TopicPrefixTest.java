package io.kq.broker.request.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.api.Test;

class TopicPrefixTest {

    @Test
    void patternNeedsRightsToWhateverItCouldMatch() {
        Map<String, TopicPrefix> names =
                Map.ofEntries(
                        Map.entry("orders", new TopicPrefix("orders", true)),
                        Map.entry("a\\.b", new TopicPrefix("a.b", true)),
                        Map.entry("team-a-.*", new TopicPrefix("team-a-", false)),
                        Map.entry("^team\\..+$", new TopicPrefix("team.", false)),
                        Map.entry("logs?", new TopicPrefix("log", false)),
                        Map.entry("log\\.*", new TopicPrefix("log", false)),
                        Map.entry("ab{0,3}", new TopicPrefix("a", false)),
                        Map.entry("a+", new TopicPrefix("a", false)),
                        Map.entry(".*", new TopicPrefix("", false)),
                        Map.entry("orders|payments", new TopicPrefix("", false)),
                        Map.entry("(?i)orders", new TopicPrefix("", false)),
                        Map.entry("\\Qorders\\E", new TopicPrefix("", false)),
                        Map.entry("[ab]c", new TopicPrefix("", false)));
        names.forEach((expression, expected) ->
                assertThat(TopicPrefix.of(expression)).as(expression).isEqualTo(expected));
    }

    @Test
    void coversEachAlternativeOfAPatternThatLibrdkafkaCombined() {
        assertThat(TopicPrefix.covering("(^team-a-.*)|(^logs\\..+)|(orders)"))
                .containsExactly(
                        new TopicPrefix("team-a-", false),
                        new TopicPrefix("logs.", false),
                        new TopicPrefix("orders", true));
        for (String other : List.of("(a.*)?b", "(a)|b", "((a)|(b))", "(?i)(a)", "(a|b)")) {
            assertThat(TopicPrefix.covering(other))
                    .as(other)
                    .containsExactly(new TopicPrefix("", false));
        }
    }

    /** Whatever an expression matches begins with what rights are asked for. */
    @Test
    void everyMatchStartsWithThePrefix() {
        String[] parts = {"a", "b", "\\.", ".", "*", "?", "+", "(a)", "[b]", "|", "^", "{0}"};
        String[] topics = {"", "a", "b", "ab", "ba", "aa", "a.b", "b.a", "abab", "."};
        int[] at = new int[4];
        int matched = 0;
        for (int n = 0; n < Math.pow(parts.length, at.length); n++) {
            StringBuilder expression = new StringBuilder();
            for (int rest = n, i = 0; i < at.length; i++, rest /= parts.length) {
                expression.append(parts[rest % parts.length]);
            }
            Pattern pattern;
            try {
                pattern = Pattern.compile(expression.toString());
            } catch (PatternSyntaxException none) {
                continue;
            }
            TopicPrefix names = TopicPrefix.of(expression.toString());
            for (String topic : topics) {
                if (pattern.matcher(topic).matches()) {
                    matched++;
                    assertThat(topic).as(expression.toString()).startsWith(names.start());
                    assertThat(!names.single() || topic.equals(names.start()))
                            .as(expression.toString())
                            .isTrue();
                }
            }
        }
        assertThat(matched).isGreaterThan(1_000);
    }
}
