package io.kq.cli.topics;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Explanation;
import io.kq.cli.shell.KafkaIds;
import io.kq.cli.shell.PagedTopics;
import io.kq.cli.shell.Session;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicName;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Which topics are meant: one by its name, those that a regular expression matches, or all. What
 * could be a name is a name and never an expression: {@code a.b} must not delete {@code a_b}.
 */
final class TopicSelection {

    private static final int DESCRIBED_AT_ONCE = 100;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "T",
            description =
                    "A topic name, or a regular expression if it contains a character not allowed"
                            + " in names, such as * or |.")
    @Nullable String topic;

    @Option(names = "--exclude-internal", description = "Exclude internal topics.")
    boolean excludeInternal;

    @Option(
            names = "--if-exists",
            description =
                    "With --describe, --alter, --delete: succeed if the topic does not exist.")
    boolean ifExists;

    /** In the form that {@code kafka-topics} prints. */
    @Option(names = "--topic-id", hidden = true)
    String topicId = KafkaIds.NONE;

    boolean isById() {
        return !topicId.equals(KafkaIds.NONE);
    }

    private Stream<TopicDescription> requireById(Session session) {
        Optional<TopicDescription> found =
                new PagedTopics(session)
                        .stream()
                                .filter(one -> KafkaIds.text(one.topicId()).equals(topicId))
                                .findFirst();
        if (found.isEmpty() && !ifExists) {
            throw CommandFailure.of(
                            ErrorCode.TOPIC_NOT_FOUND, "TopicId '" + topicId + "' does not exist.")
                    .next("kafka-topics --describe");
        }
        return found.stream();
    }

    /** The selected topics, sorted by name, fetched as the stream is read; nothing is no error. */
    Stream<TopicDescription> find(Session session) {
        String typed = topic;
        if (typed == null) {
            return new PagedTopics(session)
                    .stream().filter(one -> !(excludeInternal && one.internal()));
        }
        return isExpression(typed)
                ? describe(session, names(session))
                : named(session, typed).stream();
    }

    /** Their names alone. */
    List<String> names(Session session) {
        String typed = topic;
        if (typed != null && !isExpression(typed)) {
            return named(session, typed).stream().map(TopicDescription::name).toList();
        }
        Predicate<String> wanted = matcher();
        return session.await(session.admin().listTopicNames(!excludeInternal)).stream()
                .filter(wanted)
                .toList();
    }

    /** Whether a name is selected. */
    Predicate<String> matcher() {
        String typed = topic;
        if (typed == null) {
            return any -> true;
        }
        return isExpression(typed) ? pattern(typed).asMatchPredicate() : typed::equals;
    }

    private static List<TopicDescription> named(Session session, String typed) {
        try {
            return List.of(session.await(session.admin().describeTopic(typed)));
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.TOPIC_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    /**
     * As {@link #find}; a topic that was named and does not exist is an error, unless {@code
     * --if-exists}.
     */
    Stream<TopicDescription> require(Session session) {
        if (isById()) {
            return requireById(session);
        }
        Iterator<TopicDescription> found = find(session).iterator();
        if (!found.hasNext() && topic != null && !ifExists) {
            String next = "kq topics --list";
            if (isExpression(topic)) {
                throw CommandFailure.of(
                                ErrorCode.TOPIC_NOT_FOUND, "No topic matches '" + topic + "'.")
                        .next(next);
            }
            throw Explanation.noTopic(session, topic, next);
        }
        return StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(found, Spliterator.ORDERED), false);
    }

    /**
     * As {@link #require}, but an expression matches no internal topic. The cluster would reject
     * that one, and the command would end with only some of the others changed.
     */
    List<TopicDescription> requireChangeable(Session session) {
        excludeInternal = true;
        return require(session).toList();
    }

    private static Stream<TopicDescription> describe(Session session, List<String> names) {
        return IntStream.iterate(0, from -> from < names.size(), from -> from + DESCRIBED_AT_ONCE)
                .mapToObj(from ->
                        names.subList(from, Math.min(names.size(), from + DESCRIBED_AT_ONCE)))
                .map(batch -> session.await(session.admin().describeTopics(batch)))
                .flatMap(batch -> new TreeMap<>(batch).values().stream());
    }

    private static boolean isExpression(String typed) {
        return TopicName.problem(typed).isPresent();
    }

    /** Kafka's habit: a comma is an alternative. */
    private static Pattern pattern(String expression) {
        try {
            return Pattern.compile(expression.strip().replace(',', '|'));
        } catch (PatternSyntaxException e) {
            throw CommandFailure.usage(
                    "--topic: '"
                            + expression
                            + "' is neither a valid topic name nor a valid regular expression");
        }
    }
}
