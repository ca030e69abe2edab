package io.kq.schema;

import static io.kq.schema.Schemas.assertRejected;
import static io.kq.schema.Schemas.assertVerdict;
import static io.kq.schema.Schemas.hex;
import static io.kq.schema.Schemas.json;
import static io.kq.schema.Schemas.problems;
import static io.kq.schema.Schemas.roundTrip;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.StructProto;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.schema.format.WorkBudget;
import io.kq.schema.protobuf.ProtobufSchema;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufSchemaTest {

    static final String ORDER =
            """
            syntax = "proto3";
            package shop;

            import "google/protobuf/timestamp.proto";
            import "confluent/meta.proto";

            option java_package = "com.example";

            message Order {
              reserved 10 to 12;
              reserved "old";

              int32 id = 1 [(confluent.field_meta) = {doc: "key", tags: ["a", "b"]}];
              optional string note = 2 [json_name = "remark"];
              map<string, Item> items = 3;
              google.protobuf.Timestamp at = 4;
              repeated sint64 counts = 7 [packed = false];

              oneof payment {
                string card = 5;
                Kind kind = 6;
              }

              message Item {
                double price = 1 [(confluent.field_meta).doc = "net"];
              }
            }
            enum Kind {
              CASH = 0;
              GIFT = 1;
            }

            service Shop {
              rpc Place (stream Order) returns (Order);
            }

            // Message indexes count map entries, as protoc does.
            """;

    private static ProtobufSchema proto(String text, String... references) {
        return (ProtobufSchema) Schemas.parse(SchemaType.PROTOBUF, text, references);
    }

    private static ProtobufSchema message(String body) {
        return proto("syntax='proto3'; enum E { Z = 0; } message N {} message M { " + body + " }");
    }

    @Test
    void canonicalTextDropsCommentsAndLayout() {
        assertThat(proto("// an order\n" + ORDER.replace("\n", " ")).canonicalText())
                .isEqualTo(ORDER);
    }

    @Test
    void normalizedTextIgnoresOrderAndQualification() {
        assertThat(message("N b = 2; int32 a = 1;").normalizedText())
                .isEqualTo(message("int32 a = 1; .N b = 2;").normalizedText());
    }

    @Test
    void theSerializedFormKeepsEverything() {
        ProtobufSchema order = proto(ORDER);
        assertThat(proto(order.serializedText()).normalizedText())
                .isEqualTo(order.normalizedText())
                .contains("(confluent.field_meta) = {doc: \"net\"}");
    }

    @Test
    void readsWhatProtocWrites() throws IOException {
        FileDescriptorProto struct = StructProto.getDescriptor().toProto();
        FileDescriptorProto again =
                FileDescriptorProto.parseFrom(
                        Base64.getDecoder().decode(proto(base64(struct)).serializedText()));
        assertThat(again.getMessageType(0).getNestedType(0).getOptions().getMapEntry()).isTrue();
        assertThat(again.getMessageType(1).getOneofDeclList())
                .isEqualTo(struct.getMessageType(1).getOneofDeclList());
        assertThat(proto(base64(DescriptorProtos.getDescriptor().toProto())).canonicalText())
                .contains("extensions 1000 to max;", "default = SPEED");
    }

    @Test
    void aNewFileHasProtocsIndexesAndAStoredOneKeepsItsOwn() {
        ProtobufSchema given = message("map<int32, N> m = 1; message A {} message B {}");
        ProtobufSchema stored = proto(given.canonicalText());
        assertThat(stored.canonicalText()).contains("map<int32, N>").doesNotContain("map_entry");
        assertThat(stored.recordName(hex("040202"))).isEqualTo("M.A");
        assertThat(stored.recordName(hex("040204"))).isEqualTo("M.B");

        ProtobufSchema earlier = proto(given.importedText());
        assertThat(earlier.recordName(hex("040200"))).isEqualTo("M.A");
        assertThat(earlier.recordName(hex("040202"))).isEqualTo("M.B");
        assertThat(given.sameAs(false)).accepts(stored, earlier);
        assertThat(proto(stored.serializedText()).sameAs(true)).accepts(stored).rejects(earlier);
    }

    @Test
    void anIndexThatNamesAMapEntryWasCountedTheOtherWay() {
        ProtobufSchema given = message("map<int32, N> m = 1; message A {}");
        ProtobufSchema stored = proto(given.canonicalText());
        for (ProtobufSchema schema : List.of(stored, proto(given.importedText()))) {
            assertThat(schema.recordName(hex("040200"))).isEqualTo("M.A");
            assertThat(schema.recordName(hex("040202"))).isEqualTo("M.A");
            assertThat(proto(stored.serializedText()).sameAs(false)).accepts(schema);
        }
    }

    @Test
    void anIndexWithTwoMeaningsIsReadByItsPayloadAndNeverWritten() {
        ProtobufSchema stored =
                proto(
                        message(
                                        "map<int32, N> m = 1; message A { int32 a = 1; }"
                                                + " message B { string b = 1; message Deep {} }"
                                                + " message C {}")
                                .canonicalText());
        assertThat(stored.decode(hex("0402020807"))).isEqualTo(json("{'a':7}"));
        // Confluent's Java serializer does not count the entry type.
        assertThat(stored.decode(hex("0402020a0178"))).isEqualTo(json("{'b':'x'}"));
        assertThat(stored.recordName(hex("06020200"))).isEqualTo("M.B.Deep");
        stored.validate(hex("0402020a0178"));
        assertRejected(ErrorCode.INVALID_RECORD, "", () -> stored.validate(hex("0402021007")));

        assertThat(stored.encode("{}", "M.A")).isEqualTo(hex("040200").array());
        assertThat(stored.recordName(hex("040200"))).isEqualTo("M.A");
        assertRejected(
                ErrorCode.INVALID_ARGUMENT, "a M.B as a M.A", () -> stored.encode("{}", "M.B"));
        assertRejected(
                ErrorCode.INVALID_ARGUMENT, "a M.C as a M.B", () -> stored.encode("{}", "M.C"));
    }

    @Test
    void aPayloadThatFitsBothMeaningsIsNotDecoded() {
        String alike = " message A { int32 a = 1; } message B { int32 b = 1; }";
        String many = Schemas.list(200, i -> "message T" + i + " {}").replace(",", " ");
        for (String body :
                List.of("map<int32, N> m = 1;" + alike, "map<int32, N> m = 1;" + alike + many)) {
            ProtobufSchema stored = proto(message(body).canonicalText());
            stored.validate(hex("0402020807"));
            assertRejected(
                    ErrorCode.INVALID_RECORD,
                    "it can be a M.A or a M.B",
                    () -> stored.decode(hex("0402020807")));
            assertThat(stored.readTypes(hex("0402020807"), WorkBudget.unlimited())).hasSize(2);
        }
        ProtobufSchema advised = message(alike + "map<int32, N> m = 1;");
        assertThat(advised.sameAs(false))
                .rejects(proto(message("map<int32, N> m = 1;" + alike).canonicalText()));
        assertThat(proto(advised.canonicalText()).decode(hex("0402020807")))
                .isEqualTo(json("{'b':7}"));
    }

    @Test
    void aPayloadThatIsTooDeepIsNotTakenForTheOtherMessage() {
        String body = "map<int32, N> m = 1; message A { A a = 1; } message B { bytes b = 1; }";
        ProtobufSchema stored = proto(message(body).canonicalText());
        ByteString nested = ByteString.fromHex("0a00");
        for (int level = 0; level < 200; level++) {
            nested = BytesValue.of(nested).toByteString();
        }
        ByteString payload = ByteString.fromHex("040202").concat(nested);
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "it can be a M.A or a M.B",
                () -> stored.decode(payload.asReadOnlyByteBuffer()));
    }

    @Test
    void findingTheRecordNameIsChargedToTheBatch() {
        String body = "map<int32, N> m = 1; message A { int32 a = 1; } message B {}";
        WorkBudget batch = WorkBudget.unlimited();
        assertThat(
                        proto(message(body).canonicalText())
                                .recordName(hex("040202" + "0807".repeat(100)), batch))
                .isEqualTo("M.A");
        assertThat(batch.footprint().steps()).isGreaterThan(100);
    }

    @Test
    void aTextWithoutTheMarkPrefersItsOwnNumbering() {
        ProtobufSchema imported =
                message(
                        "map<int32, N> m = 1; message A { int32 a = 1; bool c = 2; } message B {"
                                + " int32 b = 1; }");
        assertThat(imported.decode(hex("0402020807"))).isEqualTo(json("{'b':7}"));
        assertThat(imported.decode(hex("0402021001"))).isEqualTo(json("{'a':0,'c':true}"));
    }

    @Test
    void aGroupIsCountedOrNotAsAMapIs() {
        String text =
                "message M { optional group G = 1 { optional int32 g = 2; }"
                        + " message A { optional string a = 1; } }";
        ProtobufSchema stored = proto(proto(text).canonicalText());
        for (String payload : List.of("0400000a0178", "0400020a0178")) {
            assertThat(stored.decode(hex(payload))).isEqualTo(json("{'a':'x'}"));
            assertThat(proto(text).decode(hex(payload))).isEqualTo(json("{'a':'x'}"));
        }
    }

    @Test
    void noPayloadIsReadAsAMapEntry() {
        ProtobufSchema stored = proto(message("map<int32, N> m = 1;").canonicalText());
        assertRejected(ErrorCode.INVALID_RECORD, "entry type", () -> stored.decode(hex("040200")));
    }

    @Test
    void explicitMapEntriesAreStoredAsSentAndShownAsMaps() {
        ProtobufSchema explicit =
                message(
                        "repeated .M.MEntry m = 1; message MEntry { option map_entry = true;"
                                + " int32 key = 1; .N value = 2; } message A {}");
        ProtobufSchema plain = proto(message("map<int32, .N> m = 1; message A {}").canonicalText());
        assertThat(explicit.canonicalText()).contains("option map_entry = true;");
        assertThat(ProtobufSchema.forProtoc(explicit.canonicalText()))
                .isEqualTo(plain.canonicalText());
        assertThat(explicit.sameAs(true)).accepts(plain);
        assertThat(explicit.sameAs(false)).rejects(plain);
    }

    @Test
    void literalsAndCommentsMeanWhatTheyDoForProtoc() {
        String text =
                "message M { optional string s = 010 [default = 'na\\303\\257ve \\u00a3'];"
                        + " /* a */ /* b */ optional double d = 0x2 [default = - 1e+2]; }";
        assertThat(proto(text).canonicalText())
                .contains("s = 8 [default = \"naïve £\"]", "d = 2 [default = -1e2]");
    }

    @Test
    void aNameCannotStandForTheFilesOfTwoSubjects() {
        Map<String, SchemaDefinition> registered =
                Map.of(
                        "a", file("import 'id.proto'; message A { optional Id id = 1; }", "number"),
                        "number", file("message Id { optional int32 v = 1; }"),
                        "text", file("message Id { optional string v = 1; }"));
        SchemaDefinition root =
                file("import 'a.proto';")
                        .withReferences(
                                List.of(
                                        new SchemaReference("a.proto", "a", 1),
                                        new SchemaReference("id.proto", "text", 1)));
        assertRejected(
                ErrorCode.INVALID_SCHEMA,
                "'id.proto' stands for both",
                SchemaParser.parse(
                                root, name -> Optional.ofNullable(registered.get(name.subject())))
                        ::checkStrictly);
    }

    private static SchemaDefinition file(String text, String... idSubjects) {
        return SchemaDefinition.of(SchemaType.PROTOBUF, text)
                .withReferences(
                        Stream.of(idSubjects)
                                .map(subject -> new SchemaReference("id.proto", subject, 1))
                                .toList());
    }

    private static String base64(FileDescriptorProto file) {
        return Base64.getEncoder().encodeToString(file.toByteArray());
    }

    @Test
    void convertsPayloads() {
        ProtobufSchema order = proto(ORDER);
        String value =
                "{'id':1,'note':'x','items':{'a':{'price':1.5}},'at':'2026-01-01T00:00:00Z','kind':'GIFT','counts':['-1']}";
        assertThat(roundTrip(order, value)).isEqualTo(json(value));
        assertThat(order.encode(json("{'id':1}"), "")).isEqualTo(hex("000801").array());
        assertThat(order.encode("{}", "Order.Item")).isEqualTo(hex("040000").array());
    }

    @Test
    void errorsNameTheField() {
        ProtobufSchema order = proto(ORDER);
        Map.of(
                        "000d00000000",
                        "field 'id': wire type 5",
                        "001201ff",
                        "field 'note': not valid UTF-8",
                        "001a0412020801",
                        "field 'items.value.price'",
                        "007801",
                        "field '15'",
                        "00120561",
                        "field 'note': truncated",
                        "0208",
                        "names no message",
                        "",
                        "index is missing")
                .forEach((payload, text) ->
                        assertRejected(
                                ErrorCode.INVALID_RECORD,
                                text,
                                () -> order.validate(hex(payload))));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "field 'id'",
                () -> order.encode(json("{'note':'x','id':'one'}"), ""));
        assertRejected(
                ErrorCode.INVALID_RECORD,
                "field 'a': required",
                () -> proto("message M { required int32 a = 1; }").validate(hex("00")));
    }

    @Test
    void rejectsInvalidSchemas() {
        Map.of(
                        "message M {",
                        "Syntax error",
                        "import '../secret.proto';",
                        "only inside the registry",
                        "syntax='proto3'; message M { Missing a = 1; }",
                        "Missing",
                        "syntax='proto3'; message M { int32 a = 1; int32 b = 1; }",
                        "already been used",
                        "syntax='proto3'; message M { reserved 1; int32 a = 1; }",
                        "reserved",
                        "syntax='proto3'; enum E { A = 1; }",
                        "must be 0",
                        "option nothing = 1;",
                        "unknown option",
                        "garbage",
                        "neither",
                        "message M {".repeat(200) + "}".repeat(200),
                        "levels deep")
                .forEach((text, cause) ->
                        assertRejected(ErrorCode.INVALID_SCHEMA, cause, () -> proto(text)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    int64 b = 1; string c = 2; | uint32 a = 1; bytes d = 3; |
                    E a = 1; | int32 a = 1; |
                    repeated string a = 1; | bytes a = 1; |
                    repeated int32 a = 1; | int32 a = 1; | FIELD_NUMERIC_LABEL_CHANGED
                    sint32 a = 1; | int32 a = 1; | FIELD_SCALAR_KIND_CHANGED
                    N a = 1; | string a = 1; | FIELD_KIND_CHANGED
                    N a = 1; | M a = 1; | FIELD_NAMED_TYPE_CHANGED
                    int32 b = 2; | map<string, int32> a = 1; |
                    map<string, string> a = 1; | map<string, int32> a = 1; | FIELD_SCALAR_KIND_CHANGED
                    int32 a = 1; | message Inner {} | MESSAGE_REMOVED
                    oneof o { int32 a = 1; int32 b = 2; } | optional int32 a = 1; |
                    oneof o { int32 a = 1; int32 b = 2; } | int32 a = 1; int32 b = 2; | MULTIPLE_FIELDS_MOVED_TO_ONEOF
                    oneof o { int32 a = 1; } | oneof o { int32 a = 1; int32 b = 2; } | ONEOF_FIELD_REMOVED
                    """)
    void comparesReaderAndWriter(String reader, String writer, @Nullable String reason) {
        assertVerdict(problems(message(reader), message(writer)), reason);
    }

    @Test
    void comparesImportedMessagesRequiredFieldsAndPackages() {
        String text = "syntax='proto3'; import 'd.proto'; message M { D d = 1; }";
        assertVerdict(
                problems(
                        proto(text, "d.proto", "message D { optional int32 n = 1; }"),
                        proto(text, "d.proto", "message D { optional string n = 1; }")),
                "D.n");
        assertVerdict(
                problems(proto("message M { required int32 a = 1; }"), proto("message M {}")),
                "REQUIRED_FIELD_ADDED");
        assertVerdict(
                problems(proto("package a; message M {}"), proto("package b; message M {}")),
                "PACKAGE_CHANGED");
    }
}
