package io.kq.broker.share.state;

import org.jspecify.annotations.Nullable;

/** The key in the state topic of one page of a share partition's waiting records. */
record PageKey(ShareKey share, int id) {

    /** The parts of a {@link #text}. Many pages have one share key, so that is left unparsed. */
    record Parts(String shareText, int id) {}

    /**
     * Splits a record key into its parts. Returns null if it is the key of a snapshot and not of a
     * page.
     */
    static @Nullable Parts split(String text) {
        int slash = text.indexOf('/');
        int group = text.indexOf(':', text.indexOf(':') + 1);
        if (slash < 0 || slash > group) {
            return null;
        }
        return new Parts(
                text.substring(0, slash).concat(text.substring(group)),
                Integer.parseInt(text, slash + 1, group, 10));
    }

    /** An upper bound on the size of a page's record without its value. */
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
