package io.kq.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KerberosNamesTest {

    private static final String REALM = "EXAMPLE.COM";

    private static final List<String> PRINCIPALS =
            List.of(
                    "alice@EXAMPLE.COM",
                    "Alice/laptop@EXAMPLE.COM",
                    "alice@example.com",
                    "bob@PARTNER.COM",
                    "App.a.b/host.example.com@PARTNER.COM",
                    "HOST$@EXAMPLE.COM",
                    "a$1\\b/@EXAMPLE.COM",
                    "a/b/c@EXAMPLE.COM",
                    "bob\\@corp@EXAMPLE.COM");

    private static final List<String> FORMATS =
            List.of(
                    "1:$1",
                    "1:$1@$0",
                    "2:$1",
                    "2:$1@$0",
                    "2:$1/$2@$0",
                    "2:$2%$1",
                    "1:admin",
                    "3:$3");

    private static final List<String> FILTERS =
            List.of("", "", "(.*@PARTNER.COM)", "(alice)", "([Aa].*)", "(.*@EXAMPLE\\.COM)", "()");

    private static final List<String> SUBSTITUTIONS =
            List.of(
                    "",
                    "s/@.*//",
                    "s/@.*//",
                    "s/\\./_/",
                    "s/[.@]/_/g",
                    "s/(.)(.*)@.*/$2$1/",
                    "s/.*/x/g");

    private static final List<String> CASES = List.of("", "", "/L", "/U", "L", "/");

    @Test
    void defaultMapsOnlyTheDefaultRealmAndDropsTheInstance() {
        KerberosNames names = KerberosNames.parse("DEFAULT");
        assertThat(names.nameOf("alice/laptop@EXAMPLE.COM", REALM)).contains("alice");
        assertThat(names.nameOf("alice@PARTNER.COM", REALM)).isEmpty();
        assertThat(names.nameOf("alice@EXAMPLE.COM", "")).isEmpty();
        assertThat(names.nameOf("alice", "")).isEmpty();
    }

    @Test
    void randomRulesGiveTheNamesThatKafkaGives() {
        int named = 0;
        for (long seed = 0; seed < 500; seed++) {
            String text = randomRules(RandomSource.seeded(seed));
            named += assertSameNames(KerberosNames.parse(text), text, seed);
        }
        assertThat(named).isBetween(1_000, 4_000);
    }

    @Test
    void damagedRulesAreRejectedOrMeanWhatTheyDoInKafka() {
        int rejected = 0;
        for (long seed = 0; seed < 2_000; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            StringBuilder text = new StringBuilder(randomRules(random));
            int at = random.nextInt(text.length());
            text.replace(
                    at,
                    at + random.nextInt(2),
                    pick(random, List.of("", "$", "/", ")", ",", "9", " ")));
            KerberosNames names;
            try {
                names = KerberosNames.parse(text.toString());
            } catch (IllegalArgumentException refused) {
                rejected++;
                continue;
            }
            assertSameNames(names, text.toString(), seed);
        }
        assertThat(rejected).isBetween(200, 1_800);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "RULE:^CN=(.*)$/$1/ | where DEFAULT or RULE:[n:format]",
                "RULE:[1:$1](a{1,2}) | has 'RULE:[1:$1](a{1' where",
                "RULE:[1:$2] | has $2 in 'RULE:[1:$2]', which has $0 to $1",
                "RULE:[1:$1]([) | invalid pattern '['",
                "RULE:[1:$1]s/a/$1/ | invalid replacement '$1'"
            })
    void aRuleThatCannotWorkIsRejected(String rules, String message) {
        assertThatThrownBy(() -> KerberosNames.parse(rules)).hasMessageContaining(message);
    }

    /** Returns how many principals got a name. */
    private static int assertSameNames(KerberosNames names, String text, long seed) {
        List<?> rules = (List<?>) ConfigDef.parseType("rules", text, ConfigDef.Type.LIST);
        KerberosShortNamer kafka =
                KerberosShortNamer.fromUnparsedRules(
                        REALM, rules.stream().map(String::valueOf).toList());
        int named = 0;
        for (String principal : PRINCIPALS) {
            Optional<String> expected = nameOf(kafka, principal);
            assertThat(names.nameOf(principal, REALM))
                    .as("seed %d: %s for %s", seed, text, principal)
                    .isEqualTo(expected);
            named += expected.isPresent() ? 1 : 0;
        }
        return named;
    }

    private static Optional<String> nameOf(KerberosShortNamer kafka, String principal) {
        try {
            return Optional.of(
                    kafka.shortName(
                            org.apache.kafka.common.security.kerberos.KerberosName.parse(
                                    principal)));
        } catch (IOException | IllegalArgumentException noName) {
            return Optional.empty();
        }
    }

    private static String randomRules(RandomSource random) {
        StringJoiner rules = new StringJoiner(pick(random, List.of(",", " , ")));
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            rules.add(
                    random.nextInt(5) == 0
                            ? "DEFAULT"
                            : "RULE:["
                                    + pick(random, FORMATS)
                                    + "]"
                                    + pick(random, FILTERS)
                                    + pick(random, SUBSTITUTIONS)
                                    + pick(random, CASES));
        }
        return rules.toString();
    }

    private static String pick(RandomSource random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
