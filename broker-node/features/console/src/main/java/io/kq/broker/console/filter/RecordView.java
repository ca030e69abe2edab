package io.kq.broker.console.filter;

import java.util.Optional;

/** A record as the console shows it. An empty part is null in the record. */
public interface RecordView {

    /** Decoded, if it has a schema. */
    Optional<Content> key();

    /** Decoded, if it has a schema. */
    Optional<Content> value();

    /** The same record with the dates and times of its schemas as ISO 8601 strings. */
    default RecordView withTimes() {
        return this;
    }

    /** Whether a header passes the test. */
    boolean anyHeader(HeaderTest test);

    /** A test of one header. */
    @FunctionalInterface
    interface HeaderTest {
        boolean matches(String name, Optional<Content> value);
    }
}
