package io.kq.schema;

import static io.kq.schema.Schemas.assertRejected;
import static io.kq.schema.Schemas.hex;
import static io.kq.schema.Schemas.json;
import static io.kq.schema.Schemas.problems;
import static io.kq.schema.Schemas.roundTrip;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import io.kq.schema.avro.AvroSchema;
import io.kq.schema.format.ParsedSchema;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.junit.jupiter.api.Test;

class AvroSchemaTest {

    private static final String ORDER =
            record(
                    "Order",
                    """
                    {'name':'id','type':'long'},
                    {'name':'note','type':['null','string'],'default':null},
                    {'name':'items','type':{'type':'array','items':{'type':'record','name':'Item','fields':[
                      {'name':'price','type':{'type':'bytes','logicalType':'decimal','precision':6,'scale':2}},
                      {'name':'size','type':{'type':'enum','name':'Size','symbols':['S','L']}}]}}},
                    {'name':'extra','type':{'type':'map','values':['int','string','double']}}\
                    """);

    private static String record(String name, String fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
    }

    private static ParsedSchema avro(String text, String... references) {
        return Schemas.parse(SchemaType.AVRO, text, references);
    }

    private static Schema library(ParsedSchema parsed) {
        return ((AvroSchema) parsed).avro();
    }

    @Test
    void canonicalTextDropsLayoutAndNormalizedTextDropsOrder() {
        assertThat(avro("{ 'type' : 'string' }").canonicalText()).isEqualTo("\"string\"");
        ParsedSchema one = avro("{'type':'int','b':1,'a':2}");
        ParsedSchema other = avro("{'a':2,'b':1,'type':'int'}");
        assertThat(one.canonicalText()).isNotEqualTo(other.canonicalText());
        assertThat(one.normalizedText()).isEqualTo(other.normalizedText());
    }

    @Test
    void aReferencedTypeStaysAName() {
        ParsedSchema parsed =
                avro(
                        record("Outer", "{'name':'in','type':'Inner'}"),
                        "Inner",
                        record("Inner", "{'name':'n','type':'int'}"));
        assertThat(parsed.canonicalText()).contains(json("'type':'Inner'"));
        assertThat(roundTrip(parsed, "{'in':{'n':1}}")).isEqualTo(json("{'in':{'n':1}}"));
        assertThat(avro("['Inner','null']", "Inner", record("Inner", "")).canonicalText())
                .isEqualTo(json("['Inner','null']"));
    }

    @Test
    void rejectsInvalidSchemas() {
        Map.of(
                        "['nothing']",
                        "nothing",
                        "{'type':",
                        "not JSON",
                        record("A", "{'name':'n','type':'int','default':'x'}"),
                        "default",
                        record("a-b", ""),
                        "a-b",
                        record("A", "{'name':'self','type':'A'}"),
                        "cyclic",
                        "{'type':'array','items':".repeat(200) + "'int'" + "}".repeat(200),
                        "levels deep")
                .forEach((text, cause) ->
                        assertRejected(ErrorCode.INVALID_SCHEMA, cause, () -> avro(text)));
    }

    @Test
    void commentsAreDropped() {
        assertThat(avro("/* A licence. */ [ 'null', // optional\n 'int' ]").canonicalText())
                .isEqualTo(json("['null','int']"));
    }

    @Test
    void storedSchemasMayHaveInvalidDefaults() {
        SchemaDefinition old =
                Schemas.definition(
                        SchemaType.AVRO, record("A", "{'name':'n','type':'int','default':null}"));
        assertThat(SchemaParser.parse(old, ReferenceResolver.NONE).decode(hex("02")))
                .isEqualTo(json("{'n':1}"));
    }

    @Test
    void encodesWhatTheLibraryDecodes() throws IOException {
        ParsedSchema order = avro(ORDER);
        String value =
                "{'id':-7,'note':'é','items':[{'price':-12.50,'size':'L'}],'extra':{'a':{'int':1},'b':{'double':0.5}}}";
        assertThat(roundTrip(order, value)).isEqualTo(json(value));
        Object decoded =
                new GenericDatumReader<>(library(order))
                        .read(
                                null,
                                DecoderFactory.get()
                                        .binaryDecoder(order.encode(json(value), ""), null));
        assertThat(decoded.toString()).contains("-7", "é", "\"L\"", "0.5");
    }

    @Test
    void acceptsPlainAndNamedUnionValuesAndDefaults() {
        ParsedSchema order = avro(ORDER);
        assertThat(roundTrip(order, "{'id':1,'note':{'string':'x'},'items':[],'extra':{'a':'y'}}"))
                .isEqualTo(json("{'id':1,'note':'x','items':[],'extra':{'a':{'string':'y'}}}"));
        assertThat(roundTrip(order, "{'id':1,'items':[],'extra':{}}"))
                .contains(json("'note':null"));
    }

    @Test
    void aWholeNumberMayHaveADecimalPoint() {
        assertThat(roundTrip(avro("['null','long']"), "9007199254740993.0"))
                .isEqualTo("9007199254740993");
        assertThat(roundTrip(avro("['long','double']"), "12.0")).isEqualTo(json("{'double':12.0}"));
        for (String inexact : List.of("12.5", "3e9")) {
            assertRejected(
                    ErrorCode.INVALID_RECORD,
                    "expected int",
                    () -> avro("'int'").encode(inexact, ""));
        }
    }

    @Test
    void errorsNameTheField() {
        ParsedSchema order = avro(ORDER);
        Map.of(
                        "{'id':'1','items':[],'extra':{}}", "field 'id': expected long",
                        "{'items':[],'extra':{}}", "field 'id': missing",
                        "{'id':1,'items':[],'extra':{},'other':1}", "field 'other'",
                        "{'id':1,'items':[{'price':1.234,'size':'S'}],'extra':{}}",
                                "field 'items[0].price'")
                .forEach((value, text) ->
                        assertRejected(
                                ErrorCode.INVALID_RECORD,
                                text,
                                () -> order.encode(json(value), "")));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "field 'items[0].size': index 2",
                () -> order.validate(hex("0200020201040000")));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "follow the last field",
                () -> order.validate(hex("0200000000")));
    }

    @Test
    void aFewBytesCannotCostMuch() {
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "too expensive",
                () ->
                        avro("{'type':'array','items':'null'}")
                                .validate(hex("feffffffffffffff7f00")));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "bytes remain",
                () -> avro("'string'").validate(hex("feffffff0f")));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "levels deep",
                () ->
                        avro(record("A", "{'name':'next','type':['null','A']}"))
                                .validate(hex("02".repeat(500) + "00")));
    }

    @Test
    void sharedTypesAreComparedOnce() {
        Function<String, ParsedSchema> doubling =
                leaf -> {
                    String schema = record("T0", "{'name':'n','type':'" + leaf + "'}");
                    for (int i = 1; i < 30; i++) {
                        schema =
                                record(
                                        "T" + i,
                                        "{'name':'a','type':"
                                                + schema
                                                + "},{'name':'b','type':'T"
                                                + (i - 1)
                                                + "'}");
                    }
                    return avro(schema);
                };
        assertThat(problems(doubling.apply("int"), doubling.apply("string")))
                .singleElement()
                .asString()
                .contains("TYPE_MISMATCH");
    }

    @Test
    void compatibilityAgreesWithTheLibrary() {
        int compatible = 0;
        int seeds = Seeds.count(2_000);
        for (int seed = 0; seed < seeds; seed++) {
            ParsedSchema reader = avro(new RandomSchema(seed, seed % 7).type(0, true));
            ParsedSchema writer = avro(new RandomSchema(seed, seed % 5).type(0, true));
            boolean expected =
                    SchemaCompatibility.checkReaderWriterCompatibility(
                                            library(reader), library(writer))
                                    .getType()
                            == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE;
            assertThat(problems(reader, writer).isEmpty())
                    .as("%s reads %s", library(reader), library(writer))
                    .isEqualTo(expected);
            compatible += expected ? 1 : 0;
        }
        assertThat(compatible).isBetween(seeds / 10, seeds * 9 / 10);
    }

    /** Schemas of one seed are alike, except at the choice with the number {@code deviation}. */
    private static final class RandomSchema {
        private static final List<String> PRIMITIVES =
                List.of("int", "long", "float", "double", "string", "bytes", "boolean");
        private final RandomSource random;
        private int deviation;
        private int names;

        RandomSchema(long seed, int deviation) {
            this.random = RandomSource.seeded(seed);
            this.deviation = deviation;
        }

        private int choose(int bound) {
            return (random.nextInt(840) + (deviation-- == 1 ? 1 : 0)) % bound;
        }

        String type(int depth, boolean mayBeUnion) {
            return switch (depth > 2 ? 0 : choose(mayBeUnion ? 7 : 6)) {
                case 1 -> "{'type':'array','items':" + type(depth + 1, true) + "}";
                case 2 ->
                        "{'type':'enum','name':'E"
                                + names++
                                + "','symbols':['A'"
                                + (choose(2) == 0 ? ",'B']" : "]")
                                + (choose(2) == 0 ? ",'default':'A'}" : "}");
                case 3 ->
                        "{'type':'fixed','name':'F" + names++ + "','size':" + (1 + choose(2)) + "}";
                case 4, 5 ->
                        record(
                                "R" + names++,
                                "{'name':'a','type':"
                                        + type(depth + 1, true)
                                        + "}"
                                        + List.of(
                                                        "",
                                                        ",{'name':'b','type':'int'}",
                                                        ",{'name':'b','type':'int','default':1}",
                                                        ",{'name':'c','aliases':['b'],'type':'int'}")
                                                .get(choose(4)));
                case 6 -> "['null'," + type(depth + 1, false) + "]";
                default -> "'" + PRIMITIVES.get(choose(PRIMITIVES.size())) + "'";
            };
        }
    }
}
