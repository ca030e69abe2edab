package io.kq.broker.share.state;

import java.util.Optional;

/** Names one page of a share partition's parked records. */
record PageKey(ShareKey share, int id) {

    /** Reads a {@link #text}; empty for the key of a snapshot. */
    static Optional<PageKey> parse(String text) {
        int slash = text.indexOf('/');
        int group = text.indexOf(':', text.indexOf(':') + 1);
        if (slash < 0 || slash > group) {
            return Optional.empty();
        }
        return Optional.of(
                new PageKey(
                        ShareKey.parse(text.substring(0, slash) + text.substring(group)),
                        Integer.parseInt(text.substring(slash + 1, group))));
    }

    /** At least the size of a page's record without its value. */
    static int recordBytes(ShareKey share) {
        return 80 + 3 * share.groupId().length();
    }

    String text() {
        return share.partition().topicId()
                + ":"
                + share.partition().partition()
                + "/"
                + id
                + ":"
                + share.groupId();
    }
}
