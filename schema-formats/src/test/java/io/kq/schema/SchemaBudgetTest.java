package io.kq.schema;

import static io.kq.protocol.schema.SchemaType.AVRO;
import static io.kq.protocol.schema.SchemaType.JSON;
import static io.kq.protocol.schema.SchemaType.PROTOBUF;
import static io.kq.schema.Schemas.assertRejected;
import static io.kq.schema.Schemas.list;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.schema.format.ParsedSchema;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What parsing and comparing schemas can cost. */
class SchemaBudgetTest {

    private static final String MEMORY = "bytes of memory";
    private static final String STEPS = "steps";
    private static final String LONG_NAME = "n".repeat(20_000);

    private final HeapBudget heap = new HeapBudget(16 << 20);

    private static String lines(int count, IntFunction<String> line) {
        return list(count, line).replace(",", "\n");
    }

    private static String avroRecord(String name, String fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
    }

    /** A union of records, each of which has the fields for the name of the one before. */
    private static String avroChain(int count, String fields) {
        return "["
                + list(
                        count,
                        i -> avroRecord("R" + i, i == 0 ? "" : fields.replace("@", "R" + (i - 1))))
                + "]";
    }

    private ParsedSchema parse(SchemaType type, String text) {
        SchemaDefinition definition = Schemas.definition(type, text);
        try (HeapBudget.Reservation memory = heap.open("Parsing")) {
            ParsedSchema parsed = SchemaParser.parse(definition, ReferenceResolver.NONE, memory);
            parsed.checkStrictly();
            parsed.checkDefaults();
            assertThat(SchemaParser.canonical(definition, parsed, true).text()).isNotEmpty();
            return parsed;
        }
    }

    private List<String> compare(ParsedSchema candidate, ParsedSchema old, int versions) {
        SchemaVersion version = new SchemaVersion("s", 1, 1, Schemas.definition(JSON, "{}"), false);
        try (HeapBudget.Reservation memory = heap.open("Comparing")) {
            return CompatibilityCheck.problems(
                    Compatibility.BACKWARD_TRANSITIVE,
                    candidate,
                    Collections.nCopies(versions, version),
                    any -> old,
                    memory);
        }
    }

    static Stream<Arguments> costlyJson() {
        return Stream.of(
                arguments(
                        "empty subschemas",
                        JSON,
                        "{'allOf':[" + list(300_000, i -> "{}") + "]}",
                        MEMORY),
                arguments(
                        "a long base of many anchors",
                        JSON,
                        "{'$id':'"
                                + LONG_NAME
                                + "','allOf':["
                                + list(9_000, i -> "{'$anchor':'a" + i + "'}")
                                + "]}",
                        MEMORY),
                arguments("dot segments", JSON, "{'$id':'" + "a/../".repeat(150_000) + "'}", STEPS),
                arguments(
                        "many expanded patterns",
                        JSON,
                        "{'allOf':[" + list(5_000, i -> "{'pattern':'a{150}" + i + "'}") + "]}",
                        MEMORY));
    }

    static Stream<Arguments> costlyAvro() {
        String twice = "{'name':'a','type':'@','default':{}},{'name':'b','type':'@','default':{}}";
        return Stream.of(
                arguments(
                        "a long namespace of many names",
                        AVRO,
                        avroRecord(
                                LONG_NAME + ".R",
                                "{'name':'f','type':["
                                        + list(
                                                5_000,
                                                i ->
                                                        "{'type':'fixed','name':'F"
                                                                + i
                                                                + "','size':1}")
                                        + "]}"),
                        MEMORY),
                arguments(
                        "undefined names",
                        AVRO,
                        "[" + list(40_000, i -> "'u" + i + "'") + "]",
                        MEMORY),
                arguments("defaults that double", AVRO, avroChain(60, twice), STEPS));
    }

    static Stream<Arguments> costlyProtobuf() {
        String fields = lines(5_000, i -> "optional T f" + i + " = " + (i + 1) + ";");
        return Stream.of(
                arguments(
                        "a long scope",
                        PROTOBUF,
                        "message T {} message " + LONG_NAME + "{" + fields + "}",
                        MEMORY),
                arguments(
                        "a deep package",
                        PROTOBUF,
                        "package " + "a.".repeat(10_000) + "a;",
                        MEMORY),
                arguments(
                        "many parts of one option",
                        PROTOBUF,
                        lines(5_000, i -> "option (a).b = '" + "x".repeat(170) + "';"),
                        STEPS),
                arguments(
                        "a huge number",
                        PROTOBUF,
                        "message M { optional int64 n = 1 [default = '"
                                + "1".repeat(900_000)
                                + "']; }",
                        STEPS),
                arguments(
                        "fields times reservations",
                        PROTOBUF,
                        "message T {" + fields + "reserved " + list(30_000, i -> "9999") + ";}",
                        STEPS),
                arguments(
                        "many top-level types",
                        PROTOBUF,
                        lines(50_000, i -> "enum E" + i + "{}"),
                        STEPS),
                arguments(
                        "empty serialized messages", PROTOBUF, "IgAiACIA".repeat(100_000), MEMORY));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"costlyJson", "costlyAvro", "costlyProtobuf"})
    void aCostlySchemaIsRejected(String name, SchemaType type, String text, String limit) {
        assertRejected(
                limit.equals(STEPS) ? ErrorCode.INVALID_SCHEMA : ErrorCode.LIMIT_EXCEEDED,
                limit,
                () -> parse(type, text));
        assertThat(heap.usedBytes()).as(name).isZero();
    }

    @Test
    void resolvingAvroTypesIsCountedBeforeItStarts() {
        String chain = avroChain(6_000, "{'name':'f','type':['null','@']}");
        assertRejected(ErrorCode.INVALID_SCHEMA, STEPS, () -> Schemas.parse(AVRO, chain));
    }

    @Test
    void ordinaryLargeSchemasFit() {
        List<ParsedSchema> schemas =
                List.of(
                        parse(PROTOBUF, "//a\n".repeat(250_000) + "message M {}"),
                        parse(
                                JSON,
                                "{'properties':{"
                                        + list(5_000, i -> "'p" + i + "':{'type':'string'}")
                                        + "}}"),
                        parse(JSON, "{'enum':[" + list(20_000, i -> "'v" + i + "'") + "]}"),
                        parse(
                                AVRO,
                                avroRecord(
                                        "R",
                                        list(
                                                5_000,
                                                i ->
                                                        "{'name':'f"
                                                                + i
                                                                + "','type':['null','int']}"))),
                        parse(
                                PROTOBUF,
                                "message M {"
                                        + lines(
                                                5_000,
                                                i -> "optional int32 f" + i + "=" + (i + 1) + ";")
                                        + "}"));
        assertThat(schemas).allMatch(schema -> compare(schema, schema, 1).isEmpty());
    }

    @Test
    void referencesThatDoubleAreCompiledOnce() {
        IntFunction<String> level =
                i ->
                        "'d%1$d':{'properties':{'a':{'$ref':'#/$defs/d%2$d'},'b':{'$ref':'#/$defs/d%2$d'}}}"
                                .formatted(i, i + 1);
        ParsedSchema schema =
                parse(
                        JSON,
                        "{'$ref':'#/$defs/d0','$defs':{" + list(3_000, level) + ",'d3000':{}}}");
        assertThat(Schemas.roundTrip(schema, "{'a':{'b':{}}}")).hasSize(14);
        assertRejected(
                ErrorCode.INVALID_SCHEMA, "nested too deeply", () -> compare(schema, schema, 1));
    }

    @Test
    void aWideUnionIsNotComparedPairByPair() {
        String branches = list(1_000, i -> "{'properties':{'kind':{'const':" + i + "}}}");
        for (String union : List.of("'oneOf':[", "'anyOf':[")) {
            ParsedSchema old = parse(JSON, "{" + union + branches + "]}");
            ParsedSchema titled = parse(JSON, "{'title':'T'," + union + branches + "]}");
            assertThat(compare(titled, old, 1)).isEmpty();
            ParsedSchema wider = parse(JSON, "{" + union + "{'type':'null'}," + branches + "]}");
            assertThat(compare(wider, old, 1)).isEmpty();
        }
    }

    private static String event(int kind, String type) {
        return "{'type':'object','properties':{'kind':{'const':"
                + kind
                + "},'v':{'type':'"
                + type
                + "'}}}";
    }

    @ParameterizedTest
    @CsvSource({"oneOf,false", "anyOf,false", "oneOf,true", "anyOf,true"})
    @Tag("heavy")
    void aWideUnionGetsItsVerdict(String keyword, boolean byReference) {
        Function<IntFunction<String>, ParsedSchema> union =
                branch -> {
                    String references = list(1_000, i -> "{'$ref':'#/$defs/e" + i + "'}");
                    String definitions = list(1_000, i -> "'e" + i + "':" + branch.apply(i));
                    return parse(
                            JSON,
                            byReference
                                    ? "{'"
                                            + keyword
                                            + "':["
                                            + references
                                            + "],'$defs':{"
                                            + definitions
                                            + "}}"
                                    : "{'" + keyword + "':[" + list(1_000, branch) + "]}");
                };
        ParsedSchema old = union.apply(i -> event(i, "string"));
        List<IntFunction<String>> changes =
                List.of(i -> event(i, i == 700 ? "null" : "string"), i -> event(i, "null"));
        for (IntFunction<String> changed : changes) {
            assertThat(compare(union.apply(changed), old, 1))
                    .anyMatch(reason -> reason.contains("#/v") && reason.contains("TYPE_CHANGED"));
        }
        assertThat(compare(union.apply(i -> event(i == 700 ? -1 : i, "string")), old, 1))
                .anyMatch(reason -> reason.contains("the value 7"));
    }

    @Test
    void theBranchesOfAWideUnionCanMove() {
        ParsedSchema old = parse(JSON, "{'oneOf':[" + list(1_000, i -> event(i, "string")) + "]}");
        String reversed = list(1_000, i -> event(999 - i, "string"));
        assertThat(compare(parse(JSON, "{'oneOf':[" + reversed + "]}"), old, 1)).isEmpty();
        String shorter = list(999, i -> event(998 - i, "string"));
        assertThat(compare(parse(JSON, "{'oneOf':[" + shorter + "]}"), old, 1))
                .anyMatch(reason -> reason.contains("the value 999"));
    }

    @Test
    void aPatternCannotHoldAComparison() {
        ParsedSchema old =
                parse(
                        JSON,
                        "{'patternProperties':{'^"
                                + "(a?|b?)".repeat(40)
                                + "x$':{'type':'null'}}}");
        ParsedSchema added = parse(JSON, "{'properties':{'':{'type':'string'}}}");
        assertRejected(ErrorCode.INVALID_SCHEMA, STEPS, () -> compare(added, old, 1));
    }

    @Test
    void largeKeywordsAreCountedEachTimeThatTheyAreCompared() {
        ParsedSchema reader = parse(JSON, "{'not':{'const':[" + list(50_000, i -> "0") + "]}}");
        ParsedSchema writer =
                parse(JSON, "{'allOf':[" + list(2_000, i -> "{'not':{'const':" + i + "}}") + "]}");
        assertRejected(ErrorCode.INVALID_SCHEMA, STEPS, () -> compare(reader, writer, 1));
    }

    @Test
    void theFindingsOfAComparisonAreReserved() {
        String required = "{'required':[" + list(20, i -> "'" + "n".repeat(200) + i + "'") + "]}";
        ParsedSchema reader = parse(JSON, required);
        ParsedSchema writer =
                parse(JSON, "{'allOf':[" + list(5_000, i -> "{'minLength':1}") + "]}");
        assertRejected(ErrorCode.LIMIT_EXCEEDED, MEMORY, () -> compare(reader, writer, 1));
    }

    @Test
    void allVersionsOfATransitiveCheckShareOneLimit() {
        ParsedSchema large = parse(JSON, "{'description':'" + "d".repeat(800_000) + "'}");
        assertThat(compare(large, large, 100)).isEmpty();
        assertRejected(
                ErrorCode.INVALID_SCHEMA,
                "Delete old versions",
                () -> compare(large, large, 1_000));
    }

    @Test
    void aHugeFixedSizeAllocatesNothing() {
        ParsedSchema fixed =
                parse(
                        AVRO,
                        "{'type':'fixed','name':'F','size':200000000,'logicalType':'decimal','precision':9}");
        assertRejected(
                ErrorCode.INVALID_RECORD, "bytes remain", () -> fixed.decode(Schemas.hex("00")));
        assertRejected(ErrorCode.INVALID_RECORD, "too expensive", () -> fixed.encode("1", ""));
    }

    @Test
    void theCacheIsLimitedByMemory() {
        ParsedSchema dense = parse(JSON, "{'allOf':[" + list(2_000, i -> "{}") + "]}");
        ParsedSchema other = parse(JSON, "{}");
        ParsedSchemas cache = new ParsedSchemas(dense.footprint().heapBytes() * 5 / 2);
        for (int id = 1; id <= 3; id++) {
            assertThat(cache.get(id, () -> dense)).isSameAs(dense);
        }
        assertThat(cache.get(2, () -> other)).isSameAs(dense);
        assertThat(cache.get(1, () -> other)).isSameAs(other);
    }

    @Test
    void aSchemaLargerThanTheCacheIsSharedAndEvictsNothing() {
        ParsedSchema dense = parse(JSON, "{'allOf':[" + list(2_000, i -> "{}") + "]}");
        ParsedSchema small = parse(JSON, "{}");
        ParsedSchemas cache = new ParsedSchemas(dense.footprint().heapBytes() / 2);
        assertThat(cache.get(1, () -> small)).isSameAs(small);
        assertThat(cache.get(2, () -> dense)).isSameAs(dense);
        assertThat(cache.get(2, () -> small)).isSameAs(dense);
        assertThat(cache.get(1, () -> dense)).isSameAs(small);
    }
}
