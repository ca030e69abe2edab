package io.kq.mirror.sync;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorSelection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The topics or groups that a mirror's filters select. */
public final class Names implements Predicate<String> {

    private static final int PATTERNS_MAX = 200;
    private static final int PATTERN_LENGTH_MAX = 500;

    /** No name has these characters or is this long, so only a pattern for any suffix matches. */
    private static final String ANY_SUFFIX = "\t".repeat(256);

    /** Brokers keep their own state in these, and do not mark all of them as internal. */
    private static final Pattern OF_BROKERS =
            Pattern.compile(
                    "__(consumer_offsets|transaction_state|share_group_state|remote_log_metadata|kq_.*|amazon_msk_canary.*)");

    private final List<Pattern> included;
    private final List<Pattern> excluded;

    private Names(List<String> included, List<String> excluded, Pattern... never) {
        this.included = included.stream().map(Names::compile).toList();
        this.excluded =
                Stream.concat(excluded.stream().map(Names::compile), Stream.of(never)).toList();
    }

    public static Names topics(MirrorSelection selection) {
        return new Names(selection.topics(), selection.excludedTopics(), OF_BROKERS);
    }

    public static Names groups(MirrorSelection selection) {
        return new Names(selection.groups(), selection.excludedGroups());
    }

    /**
     * Checks what a client has sent.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static void check(MirrorSelection selection) {
        if (selection.patterns().size() > PATTERNS_MAX) {
            throw invalid("A mirror can have at most " + PATTERNS_MAX + " patterns.");
        }
        if (selection.bytesPerSecond() < 0) {
            throw invalid("The rate must not be negative.");
        }
        selection.patterns().forEach(Names::compile);
    }

    private static Pattern compile(String text) {
        // Nested counts, as in (a{999}){999}, multiply the size of the compiled pattern.
        if (text.length() > PATTERN_LENGTH_MAX || text.contains("{")) {
            throw invalid(
                    "A pattern can have at most "
                            + PATTERN_LENGTH_MAX
                            + " characters, and no '{'.");
        }
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw invalid(
                    "'" + text + "' is not a regular expression: " + e.getDescription() + ".");
        }
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(ErrorCode.INVALID_ARGUMENT, message);
    }

    /** Whether it selects the prefix and whatever follows it, apart from single exclusions. */
    boolean includesAllWithPrefix(String prefix) {
        return test(prefix) && test(prefix + ANY_SUFFIX);
    }

    @Override
    public boolean test(String name) {
        return (included.isEmpty() || included.stream().anyMatch(one -> one.matches(name)))
                && excluded.stream().noneMatch(one -> one.matches(name));
    }
}
