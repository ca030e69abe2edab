package io.kq.broker.console.filter;

import java.util.Map;
import java.util.Optional;

/** A record whose parts are given. */
record SampleRecord(Optional<Content> key, Optional<Content> value, Map<String, String> headers)
        implements RecordView {

    /** With the key {@code Customer-7} and one header. */
    static SampleRecord withValue(String value) {
        return withValue(Optional.of(Content.ofText(value)));
    }

    static SampleRecord withValue(Optional<Content> value) {
        return new SampleRecord(
                Optional.of(Content.ofText("Customer-7")), value, Map.of("trace.id", "abc-42"));
    }

    @Override
    public boolean anyHeader(HeaderTest test) {
        return headers.entrySet().stream()
                .anyMatch(one ->
                        test.matches(one.getKey(), Optional.of(Content.ofText(one.getValue()))));
    }
}
