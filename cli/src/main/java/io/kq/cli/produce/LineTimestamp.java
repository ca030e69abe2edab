package io.kq.cli.produce;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.kq.cli.produce.RecordFormat.UnreadableLineException;
import io.kq.runtime.text.Timestamps;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields {@code timestamp} and {@code timestampMs} of one JSON line. */
final class LineTimestamp {

    /** The producer then takes the current time. */
    private static final long NONE = -1;

    private @Nullable String text;
    private long millis = NONE;

    void readText(JsonReader json) throws IOException {
        text = nullable(json);
    }

    void readMillis(JsonReader json) throws IOException, UnreadableLineException {
        String number = nullable(json);
        try {
            millis = number == null ? NONE : new BigDecimal(number).longValueExact();
        } catch (NumberFormatException | ArithmeticException e) {
            throw new UnreadableLineException(
                    "\"timestampMs\": '" + number + "' is not a whole number of milliseconds");
        }
        if (millis < NONE) {
            throw beforeEpoch("timestampMs");
        }
    }

    private static @Nullable String nullable(JsonReader json) throws IOException {
        if (json.peek() != JsonToken.NULL) {
            return json.nextString();
        }
        json.nextNull();
        return null;
    }

    /** The record's timestamp; -1 if the line gives none. */
    long resolve() throws UnreadableLineException {
        if (text == null
                || text.equals("-1")
                || (millis != NONE && text.equals(Instant.ofEpochMilli(millis).toString()))) {
            return millis;
        }
        long parsed;
        try {
            parsed = Timestamps.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UnreadableLineException("\"timestamp\": " + e.getMessage());
        }
        if (parsed < 0) {
            throw beforeEpoch("timestamp");
        }
        if (millis != NONE && parsed / 1_000 != millis / 1_000) {
            throw new UnreadableLineException(
                    "\"timestamp\" and \"timestampMs\" are different times; remove one of them");
        }
        return millis == NONE ? parsed : millis;
    }

    /**
     * Why a lone {@code timestampMs} may be in another unit. Its name is explicit, so it is used.
     */
    Optional<String> doubt() {
        return text == null
                ? Timestamps.otherUnit(millis).map(why -> "\"timestampMs\": " + millis + " " + why)
                : Optional.empty();
    }

    private static UnreadableLineException beforeEpoch(String field) {
        return new UnreadableLineException(
                "\"" + field + "\" is before 1970, which a record's timestamp cannot be");
    }
}
