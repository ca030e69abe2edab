package io.kq.system.schemas;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.schema.PendingRestore;
import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.embedded.EmbeddedKq;
import io.kq.protocol.RejectedException;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SubjectSummary;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.WireFormat;
import io.kq.serde.Serdes;
import io.kq.serde.Serializer;
import io.kq.serde.SubjectNames;
import io.kq.v1.GetSchemaResponse;
import io.kq.v1.ProduceResult;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands and the serializers against one node. Each test has subjects of its own. */
@Tag("rotation")
@TestInstance(Lifecycle.PER_CLASS)
class SchemaCommandsIT {

    private static final String ORDER =
            "{'type':'record','name':'Order','fields':[{'name':'id','type':'int'}%s]}";
    private static final String NOTE = ",{'name':'note','type':'string','default':'none'}";

    private EmbeddedKq node;
    private Kq kq;
    private KqAdmin admin;

    @BeforeAll
    void start() {
        node = EmbeddedKq.start();
        kq = new Kq(node.address(0));
        admin = KqAdmin.open(ClientConfig.of(node.address(0)));
    }

    @AfterAll
    void stop() {
        admin.close();
        node.close();
    }

    @Test
    void registersChecksListsAndDeletes() {
        String schema = " --subject life --type avro --file -";
        assertThat(kq.ok("schemas register" + schema, ORDER.formatted("")))
                .endsWith("is version 1 of subject life.\n");
        String breaking = ORDER.formatted(",{'name':'note','type':'string'}");
        Kq.Result check = kq.run("schemas check" + schema, breaking);
        assertThat(check.exitCode()).isEqualTo(10);
        assertThat(check.out()).startsWith("INCOMPATIBLE").contains("note: ");
        assertThat(kq.run("schemas register" + schema, breaking).err())
                .contains("INCOMPATIBLE_SCHEMA");
        assertThat(kq.ok("schemas config --subject life --compatibility forward"))
                .containsPattern("compatibility +FORWARD +set");
        assertThat(kq.ok("schemas register -o json" + schema, breaking)).contains("'version':2");
        assertThat(kq.ok("schemas list --prefix life")).containsPattern("life +AVRO +2");
        assertThat(kq.ok("schemas get --subject life --schema-version 1"))
                .isEqualTo(ORDER.formatted("") + "\n");
        assertThat(kq.ok("schemas delete --subject life --schema-version latest")).contains("[2]");
        assertThat(kq.ok("schemas list --subject life --deleted"))
                .containsPattern("2 +\\d+ +deleted");
        assertThat(kq.run("schemas delete --subject life --permanent", "").exitCode()).isEqualTo(4);
        assertThat(kq.run("schemas get --id 99999", "").exitCode()).isEqualTo(3);
        assertThat(kq.run("schemas register --subject life --file order.txt", "").exitCode())
                .isEqualTo(2);
    }

    @Test
    void aCommentEndsAtACarriageReturn() {
        kq.ok(
                "schemas register --subject cr --type protobuf --file -",
                "syntax = 'proto3';\r// Note\rmessage Order {}\r");
        assertThat(kq.ok("schemas get --subject cr")).contains("message Order");
    }

    @Test
    void readsSchemaFilesAsWindowsSavesThem(@TempDir Path directory) throws IOException {
        String schema = "{'title':'Größe'}";
        String saved = schema.replace('\'', '"') + "\r\n";
        Path file = directory.resolve("SIZE.JSON");
        String register = "schemas register --subject windows --file " + file;
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            Files.writeString(file, "\ufeff" + saved, charset);
            assertThat(kq.ok(register)).endsWith("is version 1 of subject windows.\n");
        }
        assertThat(kq.ok("schemas get --subject windows")).isEqualTo(schema + "\n");
        Files.writeString(file, saved, ISO_8859_1);
        assertThat(kq.run(register, "").err()).contains("not UTF-8");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    avro | {'type':'record','name':'Order','fields':[{'name':'id','type':'int'}]}
                    protobuf | syntax = 'proto3'; message Order { int32 id = 1; }
                    json | {'type':'object','properties':{'id':{'type':'integer'}}}
                    """)
    void producesAndConsumesJsonLines(String type, String schema) {
        kq.ok(
                "topics --create --topic "
                        + type
                        + " --partitions 1 --config value.schema.validation=payload");
        kq.ok("schemas register --subject " + type + "-value --type " + type + " --file -", schema);
        String produce = "produce --topic " + type + " --value-subject " + type + "-value";
        Kq.Result partial = kq.run(produce, "{'id':1}\n{'id':2}\n{'id':'three'}\n");
        assertThat(partial.err())
                .contains("line 3", "field 'id'", "2 earlier line(s) were acknowledged");
        assertThat(kq.run("produce --topic " + type, "{'id':4}\n").err())
                .contains("INVALID_RECORD");
        String consume = "consume --topic " + type + " --from-beginning --until-end --decode";
        String records = kq.ok(consume + " -o jsonl");
        assertThat(records).contains("'value':{'id':2}");
        kq.ok(produce + " --input-format jsonl", records);
        assertThat(kq.ok(consume)).isEqualTo("{'id':1}\n{'id':2}\n".repeat(2));
    }

    @Test
    void aRecordWithoutASchemaIsPrintedWithAWarning() {
        kq.ok("topics --create --topic mixed --partitions 1");
        kq.ok("produce --topic mixed", "plain\n");
        Kq.Result result =
                kq.run("consume --topic mixed --from-beginning --until-end --decode", "");
        assertThat(result.out()).isEqualTo("plain\n");
        assertThat(result.err()).contains("mixed-0 offset 0 is not decoded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --group everything"})
    void aPatternDoesNotMatchTheRegistrysTopic(String group) {
        kq.ok("schemas register --subject pattern --type avro --file -", "'int'");
        kq.ok("topics --create --if-not-exists --topic _plain --partitions 1");
        kq.ok("produce --topic _plain", "one\n");
        assertThat(
                        kq.ok("consume --include _.* --from-beginning --until-end -f %t\\n" + group)
                                .lines())
                .containsOnly("_plain");
    }

    @Test
    void avroSerializersEvolve() {
        Schema first = new Schema.Parser().parse(ORDER.formatted("").replace('\'', '"'));
        Schema second = new Schema.Parser().parse(ORDER.formatted(NOTE).replace('\'', '"'));
        GenericRecord order = new GenericRecordBuilder(first).set("id", 7).build();
        Serdes serdes = Serdes.of(admin.schemas());
        assertThatThrownBy(() ->
                        serdes.withoutRegistering().avroSerializer().serialize("serde", order))
                .hasMessageContaining("serde-value");
        byte[] bytes = serdes.avroSerializer().serialize("serde", order);
        assertThat(bytes).hasSize(6).startsWith(0).endsWith(14);
        assertThat(serdes.avroDeserializer().deserialize(bytes)).isEqualTo(order);
        assertThat(
                        serdes.avroDeserializer(GenericRecord.class, second, GenericData.get())
                                .deserialize(bytes)
                                .get("note"))
                .hasToString("none");
        assertThatThrownBy(() -> serdes.protobufDeserializer().deserialize(bytes))
                .hasMessageContaining("of type AVRO");
        assertThatThrownBy(() ->
                        serdes.avroSerializer().serialize("serde", new GenericData.Record(first)))
                .isInstanceOf(RejectedException.class);
    }

    @Test
    void protobufSerializersRegisterTheirImports() {
        Serdes serdes = Serdes.of(admin.schemas()).withSubjects(SubjectNames.RECORD);
        ProduceResult message =
                ProduceResult.newBuilder()
                        .setTopic("t")
                        .setError(io.kq.v1.Error.newBuilder().setReason("why"))
                        .build();
        byte[] bytes = serdes.protobufSerializer().serialize("any", message);
        assertThat(admin.schemas().subjects("kq", false).join())
                .extracting(SubjectSummary::subject)
                .contains("kq.v1.ProduceResult", "kq/v1/errors.proto");
        assertThat(serdes.protobufDeserializer(ProduceResult.parser()).deserialize(bytes))
                .isEqualTo(message);
        assertThat(serdes.protobufDeserializer().deserialize(bytes).toByteString())
                .isEqualTo(message.toByteString());
        assertThat(serdes.jsonDeserializer().deserialize(bytes)).contains("\"reason\":\"why\"");
        assertThatThrownBy(() ->
                        serdes.protobufDeserializer(GetSchemaResponse.parser()).deserialize(bytes))
                .hasMessageContaining("kq.v1.ProduceResult");
    }

    @Test
    void theJsonSerializerValidatesBeforeItRegisters() {
        Serializer<String> json =
                Serdes.of(admin.schemas())
                        .withSubjects(SubjectNames.TOPIC_KEY)
                        .jsonSerializer(
                                SchemaDefinition.of(SchemaType.JSON, "{\"type\":\"integer\"}"));
        assertThatThrownBy(() -> json.serialize("keyed", "1.5"))
                .isInstanceOf(RejectedException.class);
        assertThat(admin.schemas().subjects("keyed", false).join()).isEmpty();
        assertThat(WireFormat.schemaId(json.serialize("keyed", "1")))
                .isEqualTo(
                        admin.schemas()
                                .version(new SubjectVersion("keyed-key", 1), false)
                                .join()
                                .id());
    }

    /** The copy also serves as the cluster that is backed up and then loses its disk. */
    @Test
    void importsAnotherRegistryAndRestoresItFromABackup(@TempDir Path directory)
            throws IOException {
        kq.ok("schemas register --subject z/inner --type json --file -", "{'title':'inner'}");
        kq.ok(
                "schemas register --subject a-outer --type json --file - --reference"
                        + " inner.json=z/inner",
                "{'$ref':'inner.json'}");
        kq.ok("schemas register --subject a-outer --type json --file -", "{'title':'second'}");
        kq.ok("schemas delete --subject a-outer --schema-version 1");
        kq.ok("schemas config --subject a-outer --compatibility full");
        List<RegistryRecord> source =
                admin.schemas().export().join().stream()
                        .filter(record ->
                                !(record instanceof RegistryRecord.ConfigRecord config)
                                        || config.config().hasRules())
                        .toList();
        Path backup = directory.resolve("backup");
        String command = "schemas import --from " + node.schemaRegistryUrl();
        try (EmbeddedKq copy = EmbeddedKq.start()) {
            Kq target = new Kq(copy.address(0));
            assertThat(target.ok(command)).startsWith("Imported ");
            assertThat(target.run(command, "").err()).contains("--force");
            target.ok(command + " --force");
            assertThat(target.ok("cluster backup " + backup)).contains("schemas");
            assertThat(BackupFile.read(backup).schemas()).containsAll(source);

            copy.stopNode(0);
            Path data = copy.dataDirectory(0);
            Files.move(data, data.resolveSibling("lost"));
            new PendingRestore(Files.createDirectory(data)).write(BackupFile.read(backup));
            copy.startNodes(0);
            target.ok("topics --create --topic " + RegistryRecord.TOPIC);
            assertThat(target.ok("schemas list --deleted"))
                    .isEqualTo(kq.ok("schemas list --deleted"));
            assertThat(target.ok("schemas register --subject new --type avro --file -", "'double'"))
                    .containsPattern("Schema 100\\d{4} ");
        }
    }
}
