package io.kq.client.group;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * What a member wants to read, and what of it its coordinator has agreed to. One is asked for at a
 * time, so that a refusal is known to be of that one. On the loop, but for {@link #takeRefusal}.
 */
final class Wishes {

    /** Of subscriptions that follow each other faster than the coordinator answers. */
    private static final int UNANSWERED_MAX = 16;

    /**
     * Those since {@link #agreed}, oldest first: each takes effect if all later ones are refused.
     */
    private final Deque<Subscription> unanswered = new ArrayDeque<>();

    private @Nullable Subscription asked;
    private @Nullable Subscription agreed;
    private final AtomicReference<@Nullable RejectedException> refusal = new AtomicReference<>();

    /** Counts once it is asked for and agreed to. */
    void want(Subscription subscription) {
        unanswered.remove(subscription);
        unanswered.add(subscription);
        if (unanswered.size() > UNANSWERED_MAX) {
            unanswered.removeFirst();
        }
    }

    boolean isEmpty() {
        return wanted() == null;
    }

    private @Nullable Subscription wanted() {
        return unanswered.isEmpty() ? agreed : unanswered.getLast();
    }

    /** What to ask for now; null: nothing, or not before there is an answer. */
    @Nullable Subscription ask() {
        if (asked != null) {
            return null;
        }
        if (Objects.equals(wanted(), agreed)) {
            unanswered.clear();
            return null;
        }
        return askAnew();
    }

    /** The same by a new stream, over which nothing was asked yet. */
    @Nullable Subscription askAnew() {
        asked = wanted();
        return asked;
    }

    /** The coordinator has taken what it was asked for. */
    void agreed() {
        if (asked != null) {
            agreed = asked;
            asked = null;
            while (unanswered.contains(agreed)) {
                unanswered.removeFirst();
            }
        }
    }

    /**
     * What was asked for is refused: the newest of the others takes its place, if there is one.
     *
     * @return false if it is the member itself that is refused
     */
    boolean refused(RejectedException why) {
        if (asked == null || asked.equals(agreed) || (agreed == null && !concernsTopics(why))) {
            return false;
        }
        unanswered.remove(asked);
        asked = null;
        refusal.set(why);
        return true;
    }

    private static boolean concernsTopics(RejectedException why) {
        return why.code() == ErrorCode.INVALID_TOPIC_NAME
                || why.code() == ErrorCode.TOPIC_NOT_FOUND
                || "TOPIC".equals(why.metadata().get("resource_type"))
                || Set.of("topics", "topic_pattern")
                        .contains(why.metadata().getOrDefault("field", ""));
    }

    /** Why something else that was wanted is not read; told once. Any thread. */
    @Nullable RejectedException takeRefusal() {
        return refusal.getAndSet(null);
    }
}
