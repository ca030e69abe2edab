package io.kq.broker.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code /metrics} answers, taken apart as the text format of Prometheus (0.0.4) has it.
 * Anything else fails the test.
 */
final class ExpositionText {

    private static final Pattern SAMPLE =
            Pattern.compile("([a-z][a-z0-9_]*)(?:\\{(.*)})? (NaN|[+-]?Inf|[-+0-9.eE]+)");
    private static final Pattern LABELS =
            Pattern.compile("(?:[a-z_]+=\"(?:[^\"\\\\]|\\\\[\"n\\\\])*\",?)+");

    private final Map<String, Family> families = new LinkedHashMap<>();

    /** Samples by name and labels, in their order. */
    private final Map<String, Double> samples = new LinkedHashMap<>();

    /** All samples of one name, and what is said of them. */
    record Family(String name, String kind, String help) {

        boolean has(String sample) {
            boolean parts = kind.equals("histogram") || kind.equals("summary");
            return sample.equals(name)
                    || (parts && sample.matches(Pattern.quote(name) + "_(bucket|sum|count)"));
        }
    }

    private ExpositionText() {}

    static ExpositionText parse(String text) {
        assertThat(text).endsWith("\n");
        ExpositionText parsed = new ExpositionText();
        String help = "";
        Family family = new Family("", "", "");
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 4);
            if (line.startsWith("# HELP ")) {
                help = words.length > 3 ? words[3].strip() : "";
            } else if (line.startsWith("# TYPE ")) {
                family = new Family(words[2], words[3], help);
                assertThat(parsed.families.put(words[2], family)).as("%s twice", line).isNull();
                help = "";
            } else {
                parsed.add(line, family);
            }
        }
        return parsed;
    }

    private void add(String line, Family family) {
        Matcher sample = SAMPLE.matcher(line);
        assertThat(sample.matches()).as(line).isTrue();
        assertThat(family.has(sample.group(1))).as("%s below %s", line, family).isTrue();
        String labels = sample.group(2);
        assertThat(labels == null || LABELS.matcher(labels).matches()).as(line).isTrue();
        String value = sample.group(3).replace("Inf", "Infinity");
        String name = line.substring(0, line.lastIndexOf(' '));
        assertThat(samples.put(name, Double.valueOf(value))).as("%s twice", name).isNull();
    }

    /** By name, in the order of the text. */
    Map<String, Family> families() {
        return families;
    }

    Map<String, Double> samples() {
        return samples;
    }
}
