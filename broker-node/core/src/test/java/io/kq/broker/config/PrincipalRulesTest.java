package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrincipalRulesTest {

    private static final List<String> SUBJECTS =
            List.of(
                    "CN=Alice,OU=Service Users,O=Example,C=DE",
                    "CN=a/b,OU=ops",
                    "CN=Smith\\, J.,O=Example",
                    "CN=$1",
                    "O=Example",
                    "");

    private static final List<String> PATTERNS =
            List.of(
                    "^CN=(.*?),OU=(.*?),.*$",
                    "^CN=([^,]+).*$",
                    "(.*)",
                    "^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$",
                    "CN=(a)\\/(b),(.*)",
                    "(?i)cn=(\\w{1,5})(x)?.*",
                    "(?<all>O=.*)|(.)");

    private static final List<String> REPLACEMENTS =
            List.of("$1", "$0", "$1@$2", "$1-$9", "$12", "svc\\/$1", "a,b", "\\\\$1", "");

    @Test
    void theFirstMatchingRuleNamesTheUser() {
        PrincipalRules rules =
                PrincipalRules.parse(
                        "RULE:^CN=(.*?),OU=Service Users,.*$/$1/L,"
                                + " RULE:^CN=(.*?),OU=(.*)$/$1@$2/U");
        assertThat(rules.nameOf(SUBJECTS.get(0))).contains("alice");
        assertThat(rules.nameOf(SUBJECTS.get(1))).contains("A/B@OPS");
        assertThat(rules.nameOf("O=Example")).isEmpty();
    }

    @Test
    void randomRulesGiveTheNamesThatKafkaGives() {
        for (long seed = 0; seed < 500; seed++) {
            String text = randomRules(RandomSource.seeded(seed));
            PrincipalRules rules = PrincipalRules.parse(text);
            SslPrincipalMapper kafka = SslPrincipalMapper.fromRules(text);
            for (String subject : SUBJECTS) {
                assertThat(rules.nameOf(subject))
                        .as("seed %d: %s for '%s'", seed, text, subject)
                        .isEqualTo(nameOf(kafka, subject));
            }
        }
    }

    private static String randomRules(RandomSource random) {
        StringJoiner rules = new StringJoiner(pick(random, List.of(",", " , ", ",\n", ",,")));
        for (int i = random.nextInt(3); i >= 0; i--) {
            rules.add(
                    random.nextInt(6) == 0
                            ? "DEFAULT"
                            : "RULE:%s/%s/%s"
                                    .formatted(
                                            pick(random, PATTERNS),
                                            pick(random, REPLACEMENTS),
                                            pick(random, List.of("", "L", "U"))));
        }
        return rules.toString();
    }

    private static String pick(RandomSource random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Optional<String> nameOf(SslPrincipalMapper kafka, String subject) {
        try {
            return Optional.of(kafka.getName(subject));
        } catch (IOException noRuleMatches) {
            return Optional.empty();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "RULE:^CN=(.*)$/$1,DEFAULT | where DEFAULT or RULE",
                "default | where DEFAULT or RULE",
                "RULE:(.*)/$1/LU | where DEFAULT or RULE",
                "RULE:(.*/$1/ | invalid pattern",
                "RULE:.*/$1/ | invalid replacement",
                "RULE:(.*)/${name}/ | invalid replacement",
                "RULE:(.*)/a$/ | invalid replacement",
                ", | has no rule",
            })
    void aMistakeIsRejectedBeforeAnyLogin(String text, String message) {
        assertThatThrownBy(() -> PrincipalRules.parse(text)).hasMessageContaining(message);
    }
}
