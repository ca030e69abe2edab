package io.kq.schema;

import static io.kq.schema.Schemas.assertRejected;
import static io.kq.schema.Schemas.definition;
import static io.kq.schema.Schemas.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Seeds;
import io.kq.schema.format.ParsedSchema;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SchemaParserTest {

    private static final Map<SchemaType, String> SAMPLES =
            Map.of(
                    SchemaType.AVRO,
                            json(
                                    "{'type':'record','name':'a.R','fields':[{'name':'id','type':['int','string'],'default':1},{'name':'next','type':['null','R'],'default':null},{'name':'m','type':{'type':'map','values':{'type':'fixed','name':'F','size':1}},'default':{'k':'x'}}]}"),
                    SchemaType.JSON,
                            json(
                                    "{'$id':'a','type':'object','properties':{'id':{'$ref':'#/definitions/n'},'s':{'pattern':'^a+$','enum':['a']}},'required':['id'],'definitions':{'n':{'anyOf':[{'type':'integer','minimum':1}]}}}"),
                    SchemaType.PROTOBUF, ProtobufSchemaTest.ORDER);

    @ParameterizedTest
    @CsvSource({
        "NONE,true,true,true,true",
        "BACKWARD,true,false,true,true",
        "BACKWARD_TRANSITIVE,true,false,false,true",
        "FORWARD,false,true,true,true",
        "FORWARD_TRANSITIVE,false,true,true,false",
        "FULL,false,false,true,true",
        "FULL_TRANSITIVE,false,false,false,false"
    })
    void eachLevelChecksItsDirectionsAndVersions(
            Compatibility level,
            boolean widened,
            boolean narrowed,
            boolean narrowedEarlier,
            boolean widenedEarlier) {
        assertThat(allows(level, "long", "int")).isEqualTo(widened);
        assertThat(allows(level, "int", "long")).isEqualTo(narrowed);
        assertThat(allows(level, "int", "long", "int")).isEqualTo(narrowedEarlier);
        assertThat(allows(level, "long", "int", "long")).isEqualTo(widenedEarlier);
    }

    private static boolean allows(Compatibility level, String candidate, String... existing) {
        List<SchemaVersion> versions =
                IntStream.range(0, existing.length)
                        .mapToObj(i ->
                                new SchemaVersion(
                                        "s",
                                        i + 1,
                                        i + 1,
                                        definition(SchemaType.AVRO, "'" + existing[i] + "'"),
                                        false))
                        .toList();
        return CompatibilityCheck.problems(
                        level,
                        Schemas.parse(SchemaType.AVRO, "'" + candidate + "'"),
                        versions,
                        version -> SchemaParser.parse(version.definition(), ReferenceResolver.NONE),
                        HeapBudget.unlimited().open("Comparing"))
                .isEmpty();
    }

    private static SchemaDefinition referring(String name) {
        return definition(SchemaType.JSON, "{}")
                .withReferences(List.of(new SchemaReference(name, name, 1)));
    }

    @Test
    void rejectsBadReferenceGraphs() {
        Map<String, ReferenceResolver> resolvers =
                Map.of(
                        "not registered", ReferenceResolver.NONE,
                        "cycle: a -> b -> a",
                                target ->
                                        Optional.of(
                                                referring(
                                                        target.subject().equals("a") ? "b" : "a")),
                        "at most 500 schemas",
                                target -> Optional.of(referring(target.subject() + "a")),
                        "of type AVRO",
                                target -> Optional.of(definition(SchemaType.AVRO, "'int'")));
        resolvers.forEach((cause, resolver) ->
                assertRejected(
                        ErrorCode.INVALID_SCHEMA,
                        cause,
                        () -> SchemaParser.parse(referring("a"), resolver)));
    }

    @ParameterizedTest
    @EnumSource(names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
    void rejectsOversizedSchemas(SchemaType type) {
        assertRejected(
                ErrorCode.INVALID_SCHEMA,
                "the maximum is",
                () -> Schemas.parse(type, "x".repeat(SchemaLimits.LENGTH_MAX + 1)));
    }

    @ParameterizedTest
    @EnumSource(names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
    void aDamagedSchemaIsRejectedOrHasAStableCanonicalText(SchemaType type) {
        int accepted = 0;
        for (int seed = 0; seed < Seeds.count(1_000); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            String sample = SAMPLES.getOrDefault(type, "");
            int at = random.nextInt(sample.length() - 8);
            int from = random.nextInt(sample.length() - 8);
            String text =
                    sample.substring(0, at)
                            + sample.substring(from, from + random.nextInt(4))
                            + sample.substring(at + random.nextInt(4));
            ParsedSchema parsed;
            try {
                parsed = Schemas.parse(type, text);
            } catch (RejectedException rejection) {
                assertThat(rejection.code()).as(text).isEqualTo(ErrorCode.INVALID_SCHEMA);
                continue;
            }
            ParsedSchema again = Schemas.parse(type, parsed.canonicalText());
            assertThat(again.canonicalText()).as(text).isEqualTo(parsed.canonicalText());
            assertThat(Schemas.parse(type, parsed.normalizedText()).normalizedText())
                    .as(text)
                    .isEqualTo(parsed.normalizedText());
            assertThat(Schemas.problems(parsed, again)).as(text).isEmpty();
            accepted++;
        }
        assertThat(accepted).isPositive();
    }

    @ParameterizedTest
    @EnumSource(names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
    void aDamagedPayloadIsRejectedOrDecodes(SchemaType type) {
        ParsedSchema schema = Schemas.parse(type, SAMPLES.getOrDefault(type, ""));
        byte[] valid =
                schema.encode(
                        json(
                                type == SchemaType.PROTOBUF
                                        ? "{'id':7,'items':{'a':{'price':2}},'counts':[1,2]}"
                                        : "{'id':7}"),
                        "");
        int rejected = 0;
        for (int seed = 0; seed < Seeds.count(2_000); seed++) {
            RandomSource random = RandomSource.seeded(seed);
            byte[] damaged = Arrays.copyOf(valid, valid.length - 1 + random.nextInt(3));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            try {
                assertThat(schema.decode(ByteBuffer.wrap(damaged))).isNotEmpty();
            } catch (RejectedException rejection) {
                assertThat(rejection.code()).isEqualTo(ErrorCode.INVALID_RECORD);
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }
}
