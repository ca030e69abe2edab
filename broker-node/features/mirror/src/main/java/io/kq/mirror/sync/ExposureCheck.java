package io.kq.mirror.sync;

import java.util.List;

/** Finds the topics whose copies would give wider access than the source, unless accepted. */
public interface ExposureCheck {

    /**
     * @param topics those that must not be copied
     * @param differences why, with the names to accept
     */
    record Exposed(List<String> topics, List<String> differences) {
        public static final Exposed NONE = new Exposed(List.of(), List.of());
    }

    /** Changes nothing. */
    Exposed among(Round round, List<String> topics);
}
