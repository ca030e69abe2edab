package io.kq.broker.schema.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.schema.ReferenceResolver;
import io.kq.schema.SchemaParser;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.protobuf.ProtobufSchema;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Whether the readers of a stored Protobuf text find the message that its sender means. */
class MessageIndexesTest {

    private static final String FILE =
            "syntax = 'proto3'; message M { map<int32, .M.A> m = 1; message A {} message B {} }";

    /** What Confluent's Java serializer sends for that file. */
    private static final String EXPLICIT =
            "syntax = 'proto3'; message M { repeated .M.MEntry m = 1; message MEntry {"
                    + " option map_entry = true; int32 key = 1; .M.A value = 2; }"
                    + " message A {} message B {} }";

    private static final String MARK = "as protoc does";

    private Snapshot snapshot = Snapshot.empty(HeapBudget.unlimited());

    private static NewSchema proto(String subject, String text) {
        return NewSchema.of(subject, SchemaDefinition.of(SchemaType.PROTOBUF, text));
    }

    private static ParsedSchema parse(String text) {
        return SchemaParser.parse(proto("s", text).definition(), ReferenceResolver.NONE);
    }

    private static String descriptor(String file) {
        return ((ProtobufSchema) parse(parse(file).canonicalText())).serializedText();
    }

    @CanIgnoreReturnValue
    private SchemaVersion register(NewSchema schema) {
        Decision<SchemaVersion> decision = Registrations.register(snapshot, schema);
        snapshot = snapshot.apply(decision.records());
        return decision.reply();
    }

    /** The messages in M, as Confluent's Java deserializer and nodes of 0.2.0 index them. */
    private static List<String> declared(SchemaVersion version) {
        return Pattern.compile("\n  message (\\w+)")
                .matcher(version.definition().text())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void aDescriptorIsSpelledOutIfAnIndexCouldNameTwoMessages() {
        NewSchema request = proto("a", descriptor(FILE));
        SchemaVersion version = register(request);
        assertThat(declared(version)).containsExactly("MEntry", "A", "B");
        assertThat(register(request.normalized())).isEqualTo(version);
        assertThat(register(proto("a", FILE))).isEqualTo(version);
        assertThat(ProtobufSchema.forProtoc(version.definition().text()))
                .isEqualTo(parse(FILE).canonicalText());
        assertThat(declared(register(proto("b", descriptor(FILE)).normalized())))
                .containsExactly("MEntry", "A", "B");
    }

    @Test
    void theJavaSerializerCountsEntriesUnlessItNormalizesItself() {
        SubjectConfig normalizing =
                new SubjectConfig(Optional.empty(), Optional.of(true), Optional.empty());
        snapshot =
                snapshot.apply(
                        ConfigRules.alter(
                                        snapshot.state(), SubjectConfigChange.set("a", normalizing))
                                .records());
        assertThat(declared(register(proto("a", EXPLICIT)))).containsExactly("MEntry", "A", "B");
        SchemaVersion normalized = register(proto("b", EXPLICIT).normalized());
        assertThat(declared(normalized)).containsExactly("A", "B");
        assertThat(normalized.definition().text()).doesNotContain(MARK);
    }

    @Test
    void aJavaSerializerThatCountsEntriesDoesNotFindATextWithoutThem() {
        SchemaVersion file = register(proto("a", FILE));
        NewSchema explicit = proto("a", EXPLICIT);
        assertThat(Registrations.lookup(snapshot, explicit.normalized(), false)).isEqualTo(file);
        assertThatThrownBy(() -> Registrations.lookup(snapshot, explicit, false))
                .hasMessageContaining("Schema not found");
    }

    @Test
    void oldNodesGetNoMarkAndTheirSubjectsKeepTheirNumbering() {
        snapshot = snapshot.withOldNodes(true);
        SchemaVersion first = register(proto("a", FILE));
        assertThat(first.definition().text()).contains("map<").doesNotContain(MARK);
        assertThat(declared(register(proto("b", descriptor(FILE.replace("message B {}", ""))))))
                .containsExactly("MEntry", "A");

        snapshot = snapshot.withOldNodes(false);
        assertThat(register(proto("a", FILE))).isEqualTo(first);
        String next = FILE + " message N {}";
        assertThat(register(proto("a", next)).definition().text()).doesNotContain(MARK);
        assertThat(register(proto("c", next)).definition().text()).contains(MARK);
    }

    @Test
    void syntaxThatOldNodesLackWaitsForTheUpgrade() {
        String edition = "edition = '2023'; message M { int32 a = 1; }";
        List<String> files =
                List.of(
                        edition,
                        descriptor(edition),
                        "message M { optional group G = 1 {} }",
                        "option (a) = { [type.googleapis.com/M] {} };");
        snapshot = snapshot.withOldNodes(true);
        for (String file : files) {
            assertThatThrownBy(() -> register(proto("a", file)))
                    .hasMessageContaining("kq cluster upgrade");
        }
        snapshot = snapshot.withOldNodes(false);
        for (String file : files) {
            assertThat(register(proto("s" + files.indexOf(file), file)).version()).isEqualTo(1);
        }
    }
}
