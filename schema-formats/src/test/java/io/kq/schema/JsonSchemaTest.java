package io.kq.schema;

import static io.kq.schema.Schemas.assertRejected;
import static io.kq.schema.Schemas.assertVerdict;
import static io.kq.schema.Schemas.json;
import static io.kq.schema.Schemas.problems;
import static io.kq.schema.Schemas.roundTrip;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import io.kq.schema.format.ParsedSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSchemaTest {

    private static ParsedSchema schema(String text, String... references) {
        return Schemas.parse(SchemaType.JSON, text, references);
    }

    @Test
    void unknownKeywordsAreIgnored() {
        assertThat(schema("{'type':'integer','x-owner':'shop'}").encode("1", ""))
                .containsExactly('1');
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {'type':'number'} | {'type':'integer'} |
                    {'type':'integer'} | {'type':'number'} | TYPE_CHANGED
                    {'type':'string','maxLength':5} | {'type':'string','maxLength':9} | MAX_LENGTH_CHANGED
                    {'type':'string','pattern':'a'} | {'type':'string'} | PATTERN_ADDED
                    {'minimum':1} | {'exclusiveMinimum':1} |
                    {'exclusiveMinimum':1} | {'minimum':1} | EXCLUSIVE_MINIMUM
                    {'multipleOf':2} | {'multipleOf':4} |
                    {'multipleOf':4} | {'multipleOf':2} | MULTIPLE_OF_CHANGED
                    {'enum':['a','b']} | {'const':'a'} |
                    {'enum':['a']} | {'enum':['a','b']} | ENUM_ARRAY_NARROWED
                    {'type':'string'} | {'enum':['a']} |
                    {'properties':{'a':{'type':'string'}}} | {'type':'object'} | #/a: the reader restricts
                    {'properties':{'a':{}}} | {'type':'object'} |
                    {'properties':{'a':{'type':'string'}}} | {'additionalProperties':false} |
                    {'additionalProperties':false} | {'properties':{'a':{}},'additionalProperties':false} | CLOSED_CONTENT_MODEL
                    {'properties':{'a':{'type':'string'}}} | {'additionalProperties':{'type':'string'}} |
                    {'patternProperties':{'^a':{'type':'string'}},'additionalProperties':false} | {'properties':{'ab':{'type':'string'}},'additionalProperties':false} |
                    {'additionalProperties':false} | {} | ADDITIONAL_PROPERTIES_NARROWED
                    {'required':['a']} | {} | REQUIRED_ATTRIBUTE_ADDED
                    {'required':['a'],'properties':{'a':{'default':1}}} | {} |
                    {'dependencies':{'a':['b']}} | {} | DEPENDENCY_EXTENDED
                    {'items':{'type':'integer'}} | {'items':{'type':'string'}} | #/*
                    {'items':[{'type':'string'},{'type':'null'}]} | {'items':[{'type':'string'}],'additionalItems':false} |
                    {'uniqueItems':true} | {} | UNIQUE_ITEMS_ADDED
                    {'oneOf':[{'type':'null'},{'type':'string'}]} | {'type':['string','null']} |
                    {'oneOf':[{'type':'null'},{'type':'string'}]} | {'anyOf':[{'type':'null'},{'type':'boolean'}]} | SUM_TYPE_NARROWED
                    {'oneOf':[{'type':'integer'},{'type':'number'}]} | {'type':'integer'} | SUM_TYPE_OVERLAPS
                    {'oneOf':[{'type':'integer'},{'type':'number'},{'type':'null'}]} | {'oneOf':[{'type':'integer'},{'type':'number'}]} |
                    {'oneOf':[{'type':['integer','null']},{'type':'number'}]} | {'title':'T','oneOf':[{'type':['integer','null']},{'type':'number'}]} |
                    {'type':'string'} | {'allOf':[{'type':'string'},{'minLength':1}]} |
                    {'not':{'type':'number'}} | {'not':{'type':'integer'}} | NOT_TYPE_EXTENDED
                    {'properties':{'next':{'$ref':'#'},'n':{'type':'number'}}} | {'properties':{'next':{'$ref':'#'},'n':{'type':'integer'}}} |
                    {'properties':{'next':{'$ref':'#'},'n':{'type':'integer'}}} | {'properties':{'next':{'$ref':'#'},'n':{'type':'number'}}} | #/n
                    """)
    void comparesReaderAndWriter(String reader, String writer, @Nullable String reason) {
        assertVerdict(problems(schema(reader), schema(writer)), reason);
        assertThat(problems(schema(reader), schema(reader))).isEmpty();
    }

    @Test
    void aCompatibleReaderAcceptsWhatTheWriterAccepts() {
        List<String> values =
                List.of(
                        "null",
                        "1",
                        "2.5",
                        "9",
                        "'a'",
                        "'long'",
                        "[]",
                        "[1]",
                        "['a',1]",
                        "{}",
                        "{'a':1}",
                        "{'a':'a'}",
                        "{'b':null}",
                        "{'a':{'a':1},'b':[1]}");
        int compared = 0;
        for (int seed = 0; seed < Seeds.count(1_000); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            ParsedSchema reader = lenient(randomSchema(random, 0));
            String writerText = randomSchema(random, 0);
            ParsedSchema writer = lenient(writerText);
            assertThat(problems(writer, lenient(writerText))).as(writerText).isEmpty();
            if (problems(reader, writer).isEmpty()) {
                for (String value : values.stream().filter(one -> accepts(writer, one)).toList()) {
                    assertThat(accepts(reader, value))
                            .as("seed %d, value %s", seed, value)
                            .isTrue();
                    compared++;
                }
            }
        }
        assertThat(compared).isGreaterThan(50);
    }

    private static ParsedSchema lenient(String text) {
        return SchemaParser.parse(
                Schemas.definition(SchemaType.JSON, text), ReferenceResolver.NONE);
    }

    private static boolean accepts(ParsedSchema schema, String value) {
        try {
            return schema.encode(json(value), "").length > 0;
        } catch (RejectedException rejection) {
            return false;
        }
    }

    private static String randomSchema(RandomSource random, int depth) {
        List<String> leaves =
                List.of(
                        "{}",
                        "{'type':'integer'}",
                        "{'type':'number','maximum':5}",
                        "{'type':['string','null']}",
                        "{'maxLength':2}",
                        "{'enum':[1,'a']}",
                        "{'required':['a']}");
        Supplier<String> inner = () -> randomSchema(random, depth + 1);
        return switch (depth > 1 ? 9 : random.nextInt(9)) {
            case 0 ->
                    "{'properties':{'a':"
                            + inner.get()
                            + "},'additionalProperties':"
                            + (random.nextInt(2) == 0)
                            + "}";
            case 1 -> "{'items':" + inner.get() + "}";
            case 2 -> "{'anyOf':[" + inner.get() + "," + inner.get() + "]}";
            case 3 -> "{'allOf':[" + inner.get() + "," + inner.get() + "]}";
            case 4 -> "{'not':" + inner.get() + "}";
            default -> leaves.get(random.nextInt(leaves.size()));
        };
    }

    @Test
    void referencesResolveByNameAndById() {
        ParsedSchema parsed =
                schema(
                        "{'$id':'https://example.com/a/order.json','properties':{'to':{'$ref':'address.json#/definitions/zip'}}}",
                        "address.json",
                        "{'definitions':{'zip':{'$ref':'#/definitions/n'},'n':{'type':'integer'}}}");
        assertThat(roundTrip(parsed, "{ 'to': 1 }")).isEqualTo(json("{'to':1}"));
        assertRejected(
                ErrorCode.INVALID_RECORD, "field 'to'", () -> roundTrip(parsed, "{'to':'x'}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {'type':'string','type':'integer'} | 1 | 'a'
                    {'enum':[1,2,1]} | 1 | 3
                    {'$schema':'http://json-schema.org/draft-04/schema#','type':'object','required':[]} | {} | 1
                    {'type':'object','required':['a','a'],'examples':1,'title':null} | {'a':1} | {}
                    {'type':['null','null'],'required':true} | null | 1
                    {'$schema':'https://json-schema.org/draft/2020-12/schema','items':{'$id':'#/items','type':'null'}} | [null] | [1]
                    {'type':'null','definitions':{'unused':{'$ref':'#/nowhere'},'note':'text'}} | null | 1
                    {'$ref':'#/$defs/n','definitions':{'n':{'type':'null'}}} | null | 1
                    {'$ref':'http://json-schema.org/draft-04/schema#'} | {'type':'null'} | {'type':1}
                    {'items':{'$ref':'https://json-schema.org/draft-07/schema'}} | [{'type':'null'}] | [{'not':{'type':1}}]
                    {'$ref':'http://json-schema.org/draft-06/schema#/definitions/stringArray'} | ['a'] | [1]
                    {'$ref':'https://json-schema.org/draft/2019-09/schema'} | {'items':{}} | {'items':{'type':1}}
                    {'$ref':'https://json-schema.org/draft/2020-12/schema'} | {'items':{}} | {'items':{'type':1}}
                    {'pattern':'^{{\\\\w{2}}}$'} | '{{ab}}' | '{{a}}'
                    {'pattern':'^[^][[]$'} | 'a[' | 'ab'
                    {'pattern':'^(?<first_one>\\\\p{Letter})\\\\k<first_one>\\\\u{21}$'} | 'éé!' | 'ée!'
                    {'patternProperties':{'^x{,$':false}} | {'x':1} | {'x{,':1}
                    """)
    void acceptsTheSchemasThatValidatorsLoad(String text, String valid, String invalid) {
        ParsedSchema stored = schema(schema(text).canonicalText());
        assertThat(accepts(stored, valid)).isTrue();
        assertThat(accepts(stored, invalid)).isFalse();
        assertThat(problems(schema(text), stored)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'required':'a'}",
                "{'properties':{'a':'string'}}",
                "{'items':{'minimum':'1'}}",
                "{'anyOf':{}}"
            })
    void rejectsAKeywordThatWouldBeIgnored(String text) {
        assertRejected(ErrorCode.INVALID_SCHEMA, "expected a", () -> schema(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    allOf | 'title':'T' | 'title':'U' |
                    anyOf | 'title':'T' | 'title':'U','x-owner':'shop' |
                    anyOf | 'description':'D' | 'examples':[1] |
                    anyOf | 'description':'D' | 'minimum':1 | UNEVALUATED_CHANGED
                    allOf | 'description':'D' | 'minimum':1 | MINIMUM_ADDED
                    allOf | 'own':{} | 'own':{},'added':{'type':'string'} |
                    allOf | 'shared': | 'added':{'type':'string'},'shared': |
                    allOf | 'own':{} | 'other':{} | CLOSED_CONTENT_MODEL
                    allOf | 'shared': | 'other': | CLOSED_CONTENT_MODEL
                    """)
    void comparesSchemasWithUnevaluatedProperties(
            String combination, String part, String replacement, @Nullable String reason) {
        String writer =
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','title':'T','"
                        + combination
                        + "':[{'$ref':'#/$defs/base'}],'properties':{'own':{},'typed':{'type':'null'}},"
                        + "'unevaluatedProperties':false,"
                        + "'$defs':{'base':{'properties':{'shared':{'description':'D','type':'number'}}}}}";
        assertVerdict(problems(schema(writer.replace(part, replacement)), schema(writer)), reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'$id':'https://example.com/%s/main.json',"})
    void aNameIsResolvedAmongTheReferencesOfItsUser(String id) {
        Map<String, SchemaDefinition> registered = new HashMap<>();
        for (String type : List.of("integer", "string")) {
            registered.put(type, Schemas.definition(SchemaType.JSON, "{'type':'" + type + "'}"));
            registered.put(
                    type + "s",
                    Schemas.definition(
                                    SchemaType.JSON,
                                    "{" + id.replace("%s", type) + "'items':{'$ref':'item.json'}}")
                            .withReferences(List.of(new SchemaReference("item.json", type, 1))));
        }
        ParsedSchema both =
                SchemaParser.parse(
                        Schemas.definition(SchemaType.JSON, "{'items':[{'$ref':'a'},{'$ref':'b'}]}")
                                .withReferences(
                                        List.of(
                                                new SchemaReference("a", "integers", 1),
                                                new SchemaReference("b", "strings", 1))),
                        name -> Optional.ofNullable(registered.get(name.subject())));
        assertThat(accepts(both, "[[1],['x']]")).isTrue();
        assertThat(accepts(both, "[[1],[2]]")).isFalse();
        assertThat(accepts(both, "[['x'],['x']]")).isFalse();
    }

    @Test
    void rejectsInvalidSchemas() {
        Map.of(
                        "{'$ref':'http://127.0.0.1:1/schema.json'}",
                        "only inside the registry",
                        "{'items':{'$ref':'file:///schema.json'}}",
                        "only inside the registry",
                        "{'$ref':'#/definitions/none'}",
                        "does not point to a schema",
                        "{'allOf':[{'$ref':'#'}]}",
                        "cyclic",
                        "{'type':'text'}",
                        "field 'type'",
                        "{'pattern':'('}",
                        "regular expression",
                        "{'multipleOf':1e999999999}",
                        "exponent",
                        "[]",
                        "object or a boolean",
                        "{'items':".repeat(200) + "{}" + "}".repeat(200),
                        "levels deep")
                .forEach((text, cause) ->
                        assertRejected(ErrorCode.INVALID_SCHEMA, cause, () -> schema(text)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://json-schema.org/draft-04/schema#",
                "http://json-schema.org/draft-06/schema#",
                "https://json-schema.org/draft/2019-09/schema",
                "https://json-schema.org/draft/2020-12/schema",
                "http://127.0.0.1:1/unknown"
            })
    void everyDialectValidatesWithoutFetching(String dialect) {
        ParsedSchema parsed =
                schema(
                        "{'$schema':'"
                                + dialect
                                + "','properties':{'list':{'items':{'required':['n']}}}}");
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "field 'list[1].n'",
                () -> roundTrip(parsed, "{'list':[{'n':1},{}]}"));
    }

    @Test
    void aSmallPayloadCannotCostMuch() {
        ParsedSchema branching =
                schema(
                        "{'anyOf':[{'items':{'$ref':'#'},'type':'array'},{'items':{'$ref':'#'},'type':'array'}]}");
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "too expensive",
                () -> roundTrip(branching, "[".repeat(60) + "1" + "]".repeat(60)));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "too expensive",
                () ->
                        roundTrip(
                                schema("{'pattern':'^(?!b)(.*a){30}$'}"),
                                "'" + "a".repeat(60) + "b'"));
    }

    @Test
    void normalizedTextSortsKeywords() {
        assertThat(schema("{'type':'number', 'maximum':1.50}").canonicalText())
                .isEqualTo(json("{'type':'number','maximum':1.50}"));
        assertThat(schema("{'type':'number', 'maximum':1.50}").normalizedText())
                .isEqualTo(json("{'maximum':1.50,'type':'number'}"));
    }
}
