package io.kq.cli.shell;

import io.kq.client.Stall;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Says to whoever waits that a partition cannot be used now and why, once, and again when it is
 * over. One thread at a time.
 */
public final class StallNotices {

    /** A leader that moves and a node that is started again are not worth a word. */
    private static final Duration TELL_AFTER = Duration.ofSeconds(2);

    /** Of more partitions at once, one stands for all: a node may lead thousands. */
    private static final int LINES_MAX = 12;

    private final Session session;
    private final String vain;
    private final String over;
    private final Set<TopicPartition> told = new TreeSet<>();

    private StallNotices(Session session, String vain, String over) {
        this.session = session;
        this.vain = vain;
        this.over = over;
    }

    /** For who waits for records. */
    public static StallNotices ofReading(Session session) {
        return new StallNotices(
                session, "WARNING: cannot read %s, retrying: %s", "Resumed reading %s.");
    }

    /** For who waits for acknowledgements. */
    public static StallNotices ofWriting(Session session) {
        return new StallNotices(
                session, "WARNING: cannot write %s, retrying: %s", "Resumed writing %s.");
    }

    /**
     * Says what is new.
     *
     * @param anythingPassed false: what is over has only been given up, which others tell
     */
    public void tell(Map<TopicPartition, Stall> stalls, boolean anythingPassed) {
        List<TopicPartition> ended = told.stream().filter(p -> !stalls.containsKey(p)).toList();
        ended.forEach(told::remove);
        if (anythingPassed) {
            say(ended, partition -> String.format(Locale.ROOT, over, partition));
        }
        Map<ErrorCode, List<Map.Entry<TopicPartition, Stall>>> news = new LinkedHashMap<>();
        stalls.forEach((partition, stall) -> {
            if (stall.lasts().compareTo(TELL_AFTER) >= 0 && told.add(partition)) {
                news.computeIfAbsent(stall.why().code(), code -> new ArrayList<>())
                        .add(Map.entry(partition, stall));
            }
        });
        news.values().forEach(alike -> say(alike, one -> warning(one.getKey(), one.getValue())));
    }

    private String warning(TopicPartition partition, Stall stall) {
        RejectedException why = stall.why();
        return String.format(
                Locale.ROOT, vain, partition, why.getMessage() + " [" + why.code() + "]");
    }

    private <T> void say(List<T> alike, Function<T, String> line) {
        if (alike.size() <= LINES_MAX) {
            alike.stream().map(line).forEach(session::notice);
        } else {
            session.notice(
                    line.apply(alike.get(0))
                            + " The same applies to "
                            + (alike.size() - 1)
                            + " more partitions.");
        }
    }
}
