package io.kq.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.kq.schema.format.PayloadProblem;
import io.kq.schema.format.TimeText;
import java.math.BigInteger;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.avro.LogicalType;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** A logical type that counts units of time in an int or a long. */
record TimeType(Kind kind, TimeUnit unit) {

    /** What the count stands for. */
    enum Kind {
        DATE,
        TIME_OF_DAY,
        INSTANT,
        LOCAL
    }

    private static final Map<String, TimeType> BY_NAME =
            Map.of(
                    "date", new TimeType(Kind.DATE, TimeUnit.DAYS),
                    "time-millis", new TimeType(Kind.TIME_OF_DAY, TimeUnit.MILLISECONDS),
                    "time-micros", new TimeType(Kind.TIME_OF_DAY, TimeUnit.MICROSECONDS),
                    "timestamp-millis", new TimeType(Kind.INSTANT, TimeUnit.MILLISECONDS),
                    "timestamp-micros", new TimeType(Kind.INSTANT, TimeUnit.MICROSECONDS),
                    "timestamp-nanos", new TimeType(Kind.INSTANT, TimeUnit.NANOSECONDS),
                    "local-timestamp-millis", new TimeType(Kind.LOCAL, TimeUnit.MILLISECONDS),
                    "local-timestamp-micros", new TimeType(Kind.LOCAL, TimeUnit.MICROSECONDS),
                    "local-timestamp-nanos", new TimeType(Kind.LOCAL, TimeUnit.NANOSECONDS));

    static @Nullable TimeType of(Schema schema) {
        LogicalType type = schema.getLogicalType();
        return type == null ? null : BY_NAME.get(type.getName());
    }

    /** Whether a count stands for the same date and time of day in both types. */
    boolean countsLike(TimeType other) {
        return unit == other.unit && (kind == Kind.TIME_OF_DAY) == (other.kind == Kind.TIME_OF_DAY);
    }

    /** Whether some value of the type has this count. */
    boolean allows(long count) {
        return kind != Kind.TIME_OF_DAY || (count >= 0 && count < unit.convert(1, TimeUnit.DAYS));
    }

    /** A count that the type {@link #allows}, in ISO 8601. */
    String format(long count) {
        Instant time = Instant.EPOCH.plus(count, unit.toChronoUnit());
        return switch (kind) {
            case DATE -> time.atOffset(ZoneOffset.UTC).toLocalDate().toString();
            case TIME_OF_DAY -> time.atOffset(ZoneOffset.UTC).toLocalTime().toString();
            case INSTANT -> time.toString();
            case LOCAL -> time.atOffset(ZoneOffset.UTC).toLocalDateTime().toString();
        };
    }

    /** The count for a date or a time in a string. Nothing is rounded. */
    long parse(JsonNode text) {
        Instant time =
                switch (kind) {
                    case DATE -> TimeText.date(text).atStartOfDay().toInstant(ZoneOffset.UTC);
                    case TIME_OF_DAY -> Instant.EPOCH.plusNanos(TimeText.time(text).toNanoOfDay());
                    case INSTANT -> TimeText.instant(text);
                    case LOCAL -> TimeText.local(text).toInstant(ZoneOffset.UTC);
                };
        String units = unit.name().toLowerCase(Locale.ROOT);
        BigInteger[] countAndRest =
                BigInteger.valueOf(time.getEpochSecond())
                        .multiply(BigInteger.valueOf(TimeUnit.SECONDS.toNanos(1)))
                        .add(BigInteger.valueOf(time.getNano()))
                        .divideAndRemainder(BigInteger.valueOf(unit.toNanos(1)));
        if (countAndRest[1].signum() != 0) {
            throw new PayloadProblem(text + " is more precise than the field's " + units);
        }
        if (countAndRest[0].bitLength() >= (kind == Kind.DATE ? Integer.SIZE : Long.SIZE)) {
            throw new PayloadProblem(text + " is out of range for a count of " + units);
        }
        return countAndRest[0].longValue();
    }
}
