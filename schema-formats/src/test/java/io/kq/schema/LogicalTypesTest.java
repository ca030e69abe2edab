package io.kq.schema;

import static io.kq.schema.Schemas.assertRejected;
import static io.kq.schema.Schemas.assertVerdict;
import static io.kq.schema.Schemas.hex;
import static io.kq.schema.Schemas.json;
import static io.kq.schema.Schemas.problems;
import static io.kq.schema.Schemas.roundTrip;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import io.kq.schema.avro.AvroSchema;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.WorkBudget;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.Conversions;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.util.TimePeriod;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Avro's logical types in JSON. Avro's own conversions say what the written bytes mean. */
class LogicalTypesTest {

    private final Map<String, ParsedSchema> schemas = new HashMap<>();
    private final GenericData model = new GenericData();

    LogicalTypesTest() {
        List.of(
                        new Conversions.DecimalConversion(),
                        new Conversions.BigDecimalConversion(),
                        new Conversions.UUIDConversion(),
                        new Conversions.DurationConversion(),
                        new TimeConversions.DateConversion(),
                        new TimeConversions.TimeMillisConversion(),
                        new TimeConversions.TimeMicrosConversion(),
                        new TimeConversions.TimestampMillisConversion(),
                        new TimeConversions.TimestampMicrosConversion(),
                        new TimeConversions.TimestampNanosConversion(),
                        new TimeConversions.LocalTimestampMillisConversion(),
                        new TimeConversions.LocalTimestampMicrosConversion(),
                        new TimeConversions.LocalTimestampNanosConversion())
                .forEach(model::addLogicalTypeConversion);
    }

    /** From "BASE LOGICAL [PRECISION SCALE]", where a number as the base is a fixed size. */
    private static String type(String description) {
        List<String> words = List.of(description.split(" ", -1));
        String base =
                words.get(0).matches("\\d+")
                        ? "'fixed','name':'F','size':" + words.get(0)
                        : "'" + words.get(0) + "'";
        String digits =
                words.size() > 2 ? ",'precision':" + words.get(2) + ",'scale':" + words.get(3) : "";
        return "{'type':" + base + ",'logicalType':'" + words.get(1) + "'" + digits + "}";
    }

    private static ParsedSchema record(String field) {
        return Schemas.parse(
                SchemaType.AVRO,
                "{'type':'record','name':'R','fields':[{'name':'v'," + field + "}]}");
    }

    private ParsedSchema schema(String description) {
        return schemas.computeIfAbsent(
                description, first -> record("'type':['null'," + type(description) + "]"));
    }

    /** Each spelling is written as the value, and what is printed for it is written alike. */
    private void assertWritten(String description, Object value, String... spellings)
            throws IOException {
        ParsedSchema schema = schema(description);
        org.apache.avro.Schema avro = ((AvroSchema) schema).avro();
        for (String spelling : spellings) {
            byte[] payload = schema.encode(json("{'v':" + spelling + "}"), "");
            GenericRecord read =
                    new GenericDatumReader<GenericRecord>(avro, avro, model)
                            .read(null, DecoderFactory.get().binaryDecoder(payload, null));
            assertThat(read.get("v")).as("%s as %s", spelling, description).isEqualTo(value);
            schema.validate(ByteBuffer.wrap(payload));
            assertThat(schema.encode(schema.decode(ByteBuffer.wrap(payload)), ""))
                    .as("%s as %s", spelling, description)
                    .isEqualTo(payload);
        }
    }

    private static String quoted(Object value) {
        return "'" + value + "'";
    }

    @Test
    void everyDecimalIsWrittenAsItsNumber() throws IOException {
        for (int seed = 0; seed < Seeds.count(300); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            int scale = random.nextInt(10);
            BigInteger unscaled = BigInteger.valueOf(random.nextLong() >> random.nextInt(64));
            BigDecimal value = new BigDecimal(unscaled, scale);
            String[] spellings = {
                value.toPlainString(),
                quoted(value.toPlainString()),
                quoted(unscaled + "e-" + scale),
                value.stripTrailingZeros().toString(),
                quoted(value.setScale(scale + 2).toPlainString())
            };
            assertWritten("bytes decimal 19 " + scale, value, spellings);
            assertWritten("16 decimal 19 " + scale, value, spellings);
            assertWritten("bytes big-decimal", value, spellings[0], spellings[1], spellings[2]);
        }
    }

    @Test
    void everyTimeIsWrittenAsItsCount() throws IOException {
        for (int seed = 0; seed < Seeds.count(300); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            ZoneOffset offset = ZoneOffset.ofTotalSeconds(900 * (random.nextInt(97) - 48));
            for (ChronoUnit unit :
                    List.of(ChronoUnit.MILLIS, ChronoUnit.MICROS, ChronoUnit.NANOS)) {
                // Avro's own conversion of nanoseconds is wrong before 1970.
                long nanos = unit == ChronoUnit.NANOS ? random.nextLong() >>> 2 : random.nextLong();
                Instant time = Instant.EPOCH.plusNanos(nanos).truncatedTo(unit);
                LocalDateTime local = LocalDateTime.ofInstant(time, ZoneOffset.UTC);
                String name = unit.name().toLowerCase(Locale.ROOT);
                String zoned = quoted(time.atOffset(offset));
                assertWritten(
                        "long timestamp-" + name,
                        time,
                        quoted(time),
                        zoned,
                        zoned.replace('T', ' '),
                        zoned.replaceAll(":(\\d\\d')", "$1"));
                assertWritten(
                        "long local-timestamp-" + name,
                        local,
                        quoted(local),
                        quoted(local).replace('T', ' '));
                assertWritten("int date", local.toLocalDate(), quoted(local.toLocalDate()));
                if (unit != ChronoUnit.NANOS) {
                    String base = unit == ChronoUnit.MILLIS ? "int" : "long";
                    assertWritten(
                            base + " time-" + name,
                            local.toLocalTime(),
                            quoted(local.toLocalTime()));
                }
            }
        }
    }

    @Test
    void everyUuidAndDurationIsWrittenAsItsBytes() throws IOException {
        for (int seed = 0; seed < Seeds.count(300); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            UUID uuid = new UUID(random.nextLong(), random.nextLong());
            for (String type : List.of("string uuid", "16 uuid")) {
                assertWritten(type, uuid, quoted(uuid), quoted(uuid).toUpperCase(Locale.ROOT));
            }
            long months = random.nextLong() >>> 32;
            long days = random.nextInt(1_000);
            long millis = random.nextLong() >>> 32;
            assertWritten(
                    "12 duration",
                    TimePeriod.of(months, days, millis),
                    "{'months':%s,'days':%s,'milliseconds':%s}".formatted(months, days, millis),
                    "'P%sY%sM%sDT%sS'"
                            .formatted(
                                    months / 12, months % 12, days, BigDecimal.valueOf(millis, 3)));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    bytes decimal 5 2 | 'none' | expected a decimal number
                    bytes decimal 5 2 | '' | expected a decimal number
                    bytes decimal 5 2 | '1,50' | expected a decimal number
                    4 decimal 5 2 | 'abcd' | expected a decimal number
                    bytes decimal 5 2 | '1.005' | does not fit decimal(5,2)
                    bytes decimal 5 2 | '1000' | does not fit decimal(5,2)
                    2 decimal 9 2 | '12' | decimal type is invalid
                    bytes big-decimal | 'NaN' | expected a decimal number
                    int date | '2026-02-30' | not a valid date
                    int date | '22.11.2026' | expected a date
                    int date | '2026-11-22T10:00:00Z' | expected a date
                    int date | '+99999999-01-01' | out of range
                    int time-millis | '10:00:00.0001' | more precise
                    int time-millis | 86400000 | within one day
                    long timestamp-millis | '2026-11-22T10:00:00' | with Z or an offset
                    long timestamp-millis | '2026-11-22T10:00:00.0005Z' | more precise
                    long timestamp-nanos | '2263-01-01T00:00:00Z' | out of range
                    long local-timestamp-micros | '2026-11-22T10:00:00Z' | without an offset
                    string uuid | 'none' | expected a UUID
                    16 uuid | '0123456789abcdef' | expected a UUID
                    12 duration | 'three months' | expected a duration
                    12 duration | {'days':-1} | must be from 0
                    """)
    void anythingElseIsRejectedWithItsField(String type, String value, String reason) {
        Runnable encode = () -> schema(type).encode(json("{'v':" + value + "}"), "");
        assertRejected(ErrorCode.INVALID_RECORD, "field 'v': ", encode);
        assertRejected(ErrorCode.INVALID_RECORD, reason, encode);
    }

    @Test
    void aDefaultIsSpelledAsItsBaseType() {
        String field = "'type':" + type("bytes decimal 9 2") + ",'default':";
        assertThat(roundTrip(record(field + "'\\u0004\\u00d2'"), "{}"))
                .isEqualTo(json("{'v':12.34}"));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "as bytes",
                () -> record(field + "'0.00'").encode("{}", ""));
        assertThat(roundTrip(record("'type':" + type("string uuid") + ",'default':''"), "{}"))
                .isEqualTo(json("{'v':''}"));
    }

    @Test
    void textStaysTextIfTheUnionHasAString() {
        assertThat(
                        roundTrip(
                                record("'type':[" + type("int date") + ",'string']"),
                                "{'v':'2026-11-22'}"))
                .isEqualTo(json("{'v':{'string':'2026-11-22'}}"));
    }

    @Test
    void aDecimalBeyondItsPrecisionIsInvalidButStaysReadable() {
        ParsedSchema schema = schema("bytes decimal 4 2");
        schema.validate(hex("0204270f"));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "field 'v': 100.00 does not fit",
                () -> schema.validate(hex("02042710")));
        assertThat(schema.decode(hex("02042710"))).isEqualTo(json("{'v':100.00}"));
    }

    @ParameterizedTest
    @CsvSource({
        "bytes decimal 10 4, bytes decimal 10 2, LOGICAL_TYPE_MISMATCH",
        "8 decimal 10 0, 8 decimal 10 2, LOGICAL_TYPE_MISMATCH",
        "bytes decimal 12 2, bytes decimal 10 2,",
        "bytes big-decimal, bytes decimal 10 2, LOGICAL_TYPE_MISMATCH",
        "long timestamp-micros, long timestamp-millis, LOGICAL_TYPE_MISMATCH",
        "long time-micros, int time-millis, LOGICAL_TYPE_MISMATCH",
        "long timestamp-millis, int date, LOGICAL_TYPE_MISMATCH",
        "long timestamp-millis, long unknown,"
    })
    void aReaderMustGiveAValueItsMeaning(String reader, String writer, @Nullable String reason) {
        assertVerdict(problems(schema(reader), schema(writer)), reason);
    }

    @ParameterizedTest
    @CsvSource({
        "int date, -1, 1969-12-31",
        "int time-millis, 1, 00:00:00.001",
        "long timestamp-millis, 1772323200000, 2026-03-01T00:00:00Z",
        "long timestamp-millis, 9223372036854775807, +292278994-08-17T07:12:55.807Z",
        "long timestamp-micros, -1, 1969-12-31T23:59:59.999999Z",
        "long local-timestamp-nanos, 1, 1970-01-01T00:00:00.000000001"
    })
    void timesAreDecodedAsTextOnRequest(String description, String count, String text) {
        ParsedSchema schema = schema(description);
        ByteBuffer payload = ByteBuffer.wrap(schema.encode(json("{'v':" + count + "}"), ""));

        assertThat(schema.decodeWithTimes(payload, WorkBudget.unlimited()))
                .isEqualTo(json("{'v':'" + text + "'}"));
    }
}
