package io.kq.broker.request.group;

import com.google.re2j.Pattern;
import io.kq.metadata.assignor.Assignors;
import io.kq.metadata.group.PatternSyntax;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SortedCopy;
import io.kq.protocol.TopicName;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * Validates the fields of group requests. A violation is an INVALID_ARGUMENT error whose metadata
 * names the {@link #FIELD}, so that a listener can choose a more specific error code.
 */
public final class GroupLimits {

    /** The metadata key of the invalid field. */
    public static final String FIELD = "field";

    /** The metadata key of the limit that a pattern exceeds. A syntax error has none. */
    public static final String MAXIMUM = "maximum";

    public static final String GROUP = "group";
    public static final String ASSIGNOR = "assignor";
    public static final String TOPIC_PATTERN = "topic_pattern";
    public static final String SESSION_TIMEOUT = "session_timeout_ms";
    public static final String METADATA = "metadata";

    private static final int NAME_CHARS_MAX = 255;

    /** Leaves room for a generated id, which is a name and a UUID. */
    private static final int MEMBER_ID_CHARS_MAX = 512;

    private static final int METADATA_CHARS_MAX = 4096;
    private static final int TOPICS_MAX = 10_000;

    private GroupLimits() {}

    /** The error for an invalid field. */
    public static RejectedException invalid(String field, String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message).with(FIELD, field);
    }

    /** Validates a group id and returns it. */
    public static String groupId(String id) {
        if (id.isEmpty()) {
            throw invalid(GROUP, "the group id must not be empty");
        }
        return name(GROUP, id);
    }

    static String memberId(String id) {
        return text("member_id", id, MEMBER_ID_CHARS_MAX);
    }

    /** Validates a short single-line text, which may be empty, and returns it. */
    static String name(String field, String text) {
        return text(field, text, NAME_CHARS_MAX);
    }

    /** Validates a single-line text, which may be empty, and returns it. */
    public static String text(String field, String text, int charsMax) {
        if (text.length() > charsMax) {
            throw invalid(
                    field,
                    field
                            + " is "
                            + text.length()
                            + " characters long; the maximum is "
                            + charsMax);
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw invalid(field, field + " contains a control character");
        }
        return text;
    }

    /**
     * Truncates a text that is only displayed, and replaces its control characters, so that it is a
     * valid {@link #name}.
     */
    static String displayable(String text) {
        StringBuilder shown = new StringBuilder();
        for (int codePoint : text.codePoints().limit(NAME_CHARS_MAX).toArray()) {
            if (shown.length() + Character.charCount(codePoint) <= NAME_CHARS_MAX) {
                shown.appendCodePoint(Character.isISOControl(codePoint) ? ' ' : codePoint);
            }
        }
        return shown.toString();
    }

    static String assignor(String name) {
        if (Assignors.of(name).isEmpty()) {
            throw invalid(
                    ASSIGNOR,
                    "unknown assignor '"
                            + name(ASSIGNOR, name)
                            + "'; the available assignors are "
                            + String.join(", ", Assignors.names()));
        }
        return name;
    }

    /**
     * Validates the topic names of a subscription.
     *
     * @throws RejectedException also INVALID_TOPIC_NAME
     */
    static Set<String> topicNames(Collection<String> names) {
        if (names.size() > TOPICS_MAX) {
            throw invalid("topics", names.size() + " topics; the maximum is " + TOPICS_MAX);
        }
        for (String name : names) {
            Optional<String> problem = TopicName.problem(name);
            if (problem.isPresent()) {
                throw new RejectedException(ErrorCode.INVALID_TOPIC_NAME, problem.get())
                        .with("name", name);
            }
        }
        return SortedCopy.setOf(names);
    }

    /**
     * Like {@link #topicNames}, but drops invalid names instead of rejecting them. A Kafka client
     * reports those when it fetches their metadata, and treats a failed heartbeat as fatal.
     */
    static Set<String> possibleTopicNames(Collection<String> names) {
        return topicNames(
                names.stream().filter(name -> TopicName.problem(name).isEmpty()).toList());
    }

    static String topicPattern(String pattern) {
        PatternChecks.require(TOPIC_PATTERN, pattern);
        return pattern;
    }

    /** Compiles a regular expression, and rejects one that is too expensive to compile or match. */
    public static Pattern pattern(String field, String pattern) {
        PatternChecks.require(field, pattern);
        return PatternSyntax.compile(pattern);
    }

    static int timeout(String field, long millis, int min, int max) {
        if (millis < min || millis > max) {
            throw invalid(
                    field, field + " is " + millis + "; it must be from " + min + " to " + max);
        }
        return (int) millis;
    }

    static String commitMetadata(String metadata) {
        if (metadata.length() > METADATA_CHARS_MAX) {
            throw invalid(
                    METADATA,
                    "commit metadata must be at most " + METADATA_CHARS_MAX + " characters");
        }
        return metadata;
    }
}
