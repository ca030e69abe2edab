package io.kq.schema;

import static io.kq.schema.Schemas.assertRejected;
import static io.kq.schema.Schemas.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaType;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.ParsedSchema;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class JsonValidationTest {

    /**
     * A keyword and its value, in which each S stands for a subschema. The reference applies
     * uniqueItems to objects as well, so that one comes with a type.
     */
    private static final List<String> KEYWORDS =
            """
            type:'integer'; type:'object'; type:'array'; type:['string','null']; type:'number'
            enum:[1,'a',null,[1],{'a':1}]; const:'ab'; const:{'b':2,'a':[]}; multipleOf:0.5
            minimum:1; maximum:2.5; minLength:2; maxLength:1; pattern:'^a'; minItems:2; maxItems:1
            oneOf:[{'not':{'type':'array'}},{'type':'array','uniqueItems':true}]
            minProperties:2; maxProperties:1; required:['a']; required:['a','b']
            properties:{'a':S}; properties:{'a':S,'b':S}; patternProperties:{'b$':S}
            additionalProperties:S; additionalProperties:false; propertyNames:{'maxLength':1}
            dependencies:{'a':['b'],'b':S}; dependentRequired:{'a':['ab']}
            dependentSchemas:{'a':S}; items:S; prefixItems:[S,S]; contains:S; minContains:1
            allOf:[S,S]; anyOf:[S,S]; oneOf:[S,S]; not:S; if:S; then:S; else:S
            unevaluatedProperties:false; unevaluatedProperties:S\
            """
                    .lines()
                    .flatMap(line -> List.of(line.split("; ", -1)).stream())
                    .toList();

    private static final List<String> SCALARS =
            List.of(
                    "null",
                    "true",
                    "0",
                    "1",
                    "2.5",
                    "-3",
                    "1e-1",
                    "'a'",
                    "'ab'",
                    "'\\u0061'",
                    "'é😀'");

    private static ParsedSchema schema(String text) {
        return Schemas.parse(SchemaType.JSON, text);
    }

    private static ByteBuffer payload(String value) {
        return ByteBuffer.wrap(json(value).getBytes(UTF_8));
    }

    private static boolean accepts(ParsedSchema schema, ByteBuffer payload) {
        try {
            schema.validate(payload);
            return true;
        } catch (RejectedException rejection) {
            assertThat(rejection.code()).isEqualTo(ErrorCode.INVALID_RECORD);
            return false;
        }
    }

    private static String randomSchema(RandomSource random, int depth) {
        Map<String, String> members = new LinkedHashMap<>();
        for (int i = depth > 2 ? -1 : random.nextInt(4 - depth); i >= 0; i--) {
            String[] keyword = KEYWORDS.get(random.nextInt(KEYWORDS.size())).split(":", 2);
            members.put(
                    keyword[0],
                    keyword[1]
                            .chars()
                            .mapToObj(c ->
                                    c == 'S'
                                            ? randomSchema(random, depth + 1)
                                            : Character.toString(c))
                            .collect(Collectors.joining()));
        }
        StringJoiner schema = new StringJoiner(",", "{", "}");
        members.forEach((keyword, value) -> schema.add("'" + keyword + "':" + value));
        return schema.toString();
    }

    private static String randomValue(RandomSource random, int depth) {
        int kind = random.nextInt(depth > 1 ? 1 : 3);
        if (kind == 0) {
            return SCALARS.get(random.nextInt(SCALARS.size()));
        }
        String comma = random.nextInt(2) == 0 ? "," : " ,\n";
        StringJoiner container =
                kind == 1 ? new StringJoiner(comma, "[", " ]") : new StringJoiner(comma, "{ ", "}");
        for (String name : List.of("'a':", "'b' : ", "'ab':", "'\\\"]':")) {
            if (random.nextInt(2) == 0) {
                container.add((kind == 1 ? "" : name) + randomValue(random, depth + 1));
            }
        }
        return container.toString();
    }

    @ParameterizedTest
    @EnumSource(SpecificationVersion.class)
    void acceptsWhatNetworkntsValidatorAccepts(SpecificationVersion dialect) {
        SchemaRegistry registry =
                SchemaRegistry.withDefaultDialect(
                        dialect,
                        builder ->
                                builder.schemaLoader(loader -> loader.fetchRemoteResources(false)));
        int seeds = Seeds.count(Integer.getInteger("kq.seeds", 400));
        int accepted = 0;
        for (int seed = 0; seed < seeds; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            String text = randomSchema(random, 0);
            Schema reference = registry.getSchema(json(text));
            ParsedSchema parsed =
                    schema("{'$schema':'" + dialect.getDialectId() + "'," + text.substring(1));
            for (int i = 0; i < 10; i++) {
                String value = randomValue(random, 0);
                boolean valid = reference.validate(json(value), InputFormat.JSON).isEmpty();
                assertThat(accepts(parsed, payload(value)))
                        .as("seed %d: %s for %s", seed, value, text)
                        .isEqualTo(valid);
                accepted += valid ? 1 : 0;
            }
        }
        assertThat(accepted).isBetween(seeds * 2, seeds * 9);
    }

    @Test
    void damagedJsonIsRejectedOrReadAsATreeWouldBe() {
        ParsedSchema schema = schema("{'uniqueItems':true,'additionalProperties':{'$ref':'#'}}");
        ParsedSchema anything = schema("{}");
        for (int seed = 0; seed < Seeds.count(5_000); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            byte[] bytes = payload(randomValue(random, 0)).array();
            bytes[random.nextInt(bytes.length)] =
                    (byte) "\"\\,:[]{} 1ea\377".charAt(random.nextInt(13));
            String expected;
            try {
                String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
                expected = JsonTrees.read(text, IllegalArgumentException::new).toString();
            } catch (IllegalArgumentException | CharacterCodingException e) {
                assertThat(accepts(anything, ByteBuffer.wrap(bytes))).as("seed %d", seed).isFalse();
                continue;
            }
            assertThat(anything.decode(ByteBuffer.wrap(bytes))).isEqualTo(expected);
            assertThat(accepts(schema, ByteBuffer.wrap(bytes)))
                    .isEqualTo(accepts(schema, ByteBuffer.wrap(expected.getBytes(UTF_8))));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    'uniqueItems':true | [1,'1',{'a':1}] | [{'a':1,'b':2},{'b':2.0,'a':1}]
                    'multipleOf':2 | 9007199254740994 | 9007199254740993
                    'type':'integer' | 1.0e1 | 1.5
                    'exclusiveMinimum':1 | 1.000000000000000000001 | 1.0
                    'maxLength':1 | '\\ud83d\\ude00' | 'ab'
                    'additionalProperties':false | {} | {'#a':1}
                    'contains':{'const':1},'maxContains':1 | [0,1] | [1,1]
                    'prefixItems':[true],'contains':{'const':1},'unevaluatedItems':false | [0,1] | [0,1,2]
                    'anyOf':[{'prefixItems':[true]},{'items':{'const':1}}],'unevaluatedItems':false | [1,1] | [1,2]
                    'format':'regex','minLength':1 | '(' | ''
                    """)
    void followsTheSpecification(String keywords, String valid, String invalid) {
        ParsedSchema parsed =
                schema(
                        "{'$schema':'"
                                + SpecificationVersion.DRAFT_2020_12.getDialectId()
                                + "',"
                                + keywords
                                + "}");
        assertThat(accepts(parsed, payload(valid))).isTrue();
        assertThat(accepts(parsed, payload(invalid))).isFalse();
    }

    @Test
    void draftSevenChecksContentAndTuples() {
        ParsedSchema parsed =
                schema(
                        "{'items':[{'contentEncoding':'base64','contentMediaType':'application/json'}],"
                            + "'additionalItems':false}");
        assertThat(accepts(parsed, payload("['e30=']"))).isTrue();
        assertThat(List.of("['e30=',1]", "['!']", "['ew==']"))
                .noneMatch(value -> accepts(parsed, payload(value)));
    }

    @Test
    void anErrorNamesTheFieldWithinTheNearestBranch() {
        ParsedSchema parsed =
                schema(
                        "{'oneOf':[{'type':'null'},{'properties':{'a':{'items':{'type':'string'}}}}]}");
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "field 'a[1]': expected string, found number",
                () -> parsed.validate(payload("{'a':['x',1,2]}")));
    }

    @Test
    void aNestedMistakeIsRejectedInEachDialect() {
        for (SpecificationVersion dialect : SpecificationVersion.values()) {
            assertRejected(
                    ErrorCode.INVALID_SCHEMA,
                    "field 'properties.a.not.minLength'",
                    () ->
                            schema(
                                    "{'$schema':'"
                                            + dialect.getDialectId()
                                            + "','properties':{'a':{'not':{'minLength':'1'}}}}"));
        }
    }
}
