package io.kq.cli.topics;

import io.kq.cli.failure.CommandFailure;
import io.kq.protocol.TopicPartition;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** The option {@code --topic-partitions} of {@code kafka-get-offsets}: {@code a:0,b.*:1-3,:7}. */
final class TopicPartitionFilter {

    private static final Pattern ENTRY =
            Pattern.compile(
                    "(?<topic>[^:]*)"
                            + "(?::(?:(?<one>\\d{1,9})|(?<from>\\d{1,9})?-(?<to>\\d{1,9})?)?)?");

    private TopicPartitionFilter() {}

    /** A topic is a regular expression, and a range excludes its end. Either may be left out. */
    static Predicate<TopicPartition> parse(String list) {
        Predicate<TopicPartition> any = partition -> false;
        for (String entry : list.split(",", -1)) {
            any = any.or(entry(entry.strip()));
        }
        return any;
    }

    private static Predicate<TopicPartition> entry(String entry) {
        Matcher parts = ENTRY.matcher(entry);
        if (entry.isEmpty() || !parts.matches()) {
            throw CommandFailure.usage(
                    "--topic-partitions: '" + entry + "' is not TOPIC, TOPIC:N or TOPIC:FROM-TO");
        }
        Pattern topic;
        try {
            topic = Pattern.compile(parts.group("topic").isEmpty() ? ".*" : parts.group("topic"));
        } catch (PatternSyntaxException e) {
            throw CommandFailure.usage(
                    "--topic-partitions: '" + entry + "' is not a valid regular expression");
        }
        String one = parts.group("one");
        int from = number(one != null ? one : parts.group("from"), 0);
        int to = one != null ? from + 1 : number(parts.group("to"), Integer.MAX_VALUE);
        return p ->
                p.partition() >= from && p.partition() < to && topic.matcher(p.topic()).matches();
    }

    private static int number(@Nullable String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }
}
