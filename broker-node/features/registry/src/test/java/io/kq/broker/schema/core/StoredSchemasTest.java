package io.kq.broker.schema.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.kq.protocol.memory.HeapBudget;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord.IdRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.VersionState;
import io.kq.schema.ReferenceResolver;
import io.kq.schema.SchemaParser;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Schemas that version 0.2.0 stored, and that would not be accepted as new ones. */
class StoredSchemasTest {

    private static final ByteBuffer PAYLOAD = ByteBuffer.wrap("\"a\"".getBytes(UTF_8));

    private final HeapBudget heap = new HeapBudget(4 << 20);

    static Stream<Arguments> beyondALimit() {
        return Stream.of(
                arguments(
                        "100 levels deep",
                        "{'pattern':'" + "(".repeat(150) + "a" + ")+".repeat(150) + "'}"),
                arguments("steps", "{'$id':'" + "a/../".repeat(10_000) + "'}"),
                arguments("bytes of memory", "{'allOf':[" + "{},".repeat(15_000) + "{}]}"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("beyondALimit")
    void aStoredSchemaStillServesBrokersProducersAndConsumers(String limit, String text) {
        SchemaDefinition definition = SchemaDefinition.of(SchemaType.JSON, text.replace('\'', '"'));
        NewSchema request = NewSchema.of("s", definition);
        Snapshot empty = Snapshot.empty(heap);
        assertThatThrownBy(() -> Registrations.register(empty, request))
                .hasMessageContaining(limit);

        Snapshot stored =
                empty.apply(
                        List.of(
                                IdRecord.of(1, definition),
                                new VersionRecord("s", 1, 1, VersionState.LIVE)));

        assertThat(stored.parsed(1).decode(PAYLOAD)).isEqualTo("\"a\"");
        assertThat(Registrations.register(stored, request).reply().id()).isEqualTo(1);
        assertThat(Registrations.lookup(stored, request, false).id()).isEqualTo(1);
        assertThat(SchemaParser.parse(definition, ReferenceResolver.NONE).decode(PAYLOAD))
                .isEqualTo("\"a\"");
        assertThat(heap.usedBytes()).isZero();
    }
}
