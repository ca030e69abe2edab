package io.kq.serde;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaReference;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.WireFormat;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.WorkBudget;
import io.kq.schema.protobuf.MessageIndex;
import io.kq.schema.protobuf.ProtobufSchema;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.generic.GenericData;

/**
 * Creates serializers and deserializers that share one cache of schemas. Instances are immutable.
 * The first use of a schema blocks on the registry, so do not serialize or deserialize on the
 * client's I/O thread, such as in the callback of a future.
 */
public final class Serdes {

    private final CachedRegistry registry;
    private final SubjectNames names;
    private final boolean register;

    private Serdes(CachedRegistry registry, SubjectNames names, boolean register) {
        this.registry = registry;
        this.names = names;
        this.register = register;
    }

    /**
     * Returns serdes for values, which register a schema under {@code TOPIC-value} on its first
     * use.
     */
    public static Serdes of(SchemaRegistry registry) {
        return new Serdes(new CachedRegistry(registry), SubjectNames.TOPIC_VALUE, true);
    }

    /**
     * Returns a copy with another subject name strategy, such as {@link SubjectNames#TOPIC_KEY} for
     * keys.
     */
    public Serdes withSubjects(SubjectNames other) {
        return new Serdes(registry, other, register);
    }

    /**
     * Returns a copy that fails on an unregistered schema instead of registering it, and so needs
     * only READ permission.
     */
    public Serdes withoutRegistering() {
        return new Serdes(registry, names, false);
    }

    /** Writes generic records and generated classes with their own schema. */
    public Serializer<GenericContainer> avroSerializer() {
        return (topic, value) -> {
            Schema schema = value.getSchema();
            byte[] payload = AvroValues.write(value);
            SchemaVersion version =
                    registry.version(
                            names.subject(topic, schema.getFullName()),
                            schema,
                            register,
                            () -> SchemaDefinition.of(SchemaType.AVRO, schema.toString()));
            return WireFormat.frame(version.id(), payload);
        };
    }

    /** Reads generic values with the schema that they were written with. */
    public Deserializer<Object> avroDeserializer() {
        return bytes ->
                AvroValues.read(
                        registry.schemaOf(bytes, SchemaType.AVRO),
                        bytes,
                        Optional.empty(),
                        GenericData.get());
    }

    /**
     * Reads values with a reader schema, which may be another version of the writer's.
     *
     * @param model {@code GenericData.get()}, or a {@code SpecificData} for generated classes
     */
    public <T> Deserializer<T> avroDeserializer(Class<T> type, Schema reader, GenericData model) {
        return bytes ->
                type.cast(
                        AvroValues.read(
                                registry.schemaOf(bytes, SchemaType.AVRO),
                                bytes,
                                Optional.of(reader),
                                model));
    }

    /**
     * Writes Protobuf messages. Each file that a message's schema imports is a subject with the
     * name of the import.
     */
    public Serializer<Message> protobufSerializer() {
        return (topic, message) -> {
            Descriptor type = message.getDescriptorForType();
            SchemaVersion version =
                    version(names.subject(topic, type.getFullName()), type.getFile());
            return WireFormat.frame(
                    version.id(), MessageIndex.prepend(type, message.toByteArray()));
        };
    }

    private SchemaVersion version(String subject, FileDescriptor file) {
        return registry.version(
                subject,
                file,
                register,
                () ->
                        SchemaDefinition.of(
                                        SchemaType.PROTOBUF,
                                        Base64.getEncoder()
                                                .encodeToString(file.toProto().toByteArray()))
                                .withReferences(
                                        file.getDependencies().stream()
                                                .filter(imported ->
                                                        !ProtobufSchema.isBuiltIn(
                                                                imported.getName()))
                                                .map(imported ->
                                                        new SchemaReference(
                                                                imported.getName(),
                                                                imported.getName(),
                                                                version(
                                                                                imported.getName(),
                                                                                imported)
                                                                        .version()))
                                                .toList()));
    }

    /** Reads messages as the type that they were written with. */
    public Deserializer<DynamicMessage> protobufDeserializer() {
        return bytes ->
                readMessage(
                        bytes,
                        (schema, payload) ->
                                List.of(schema.readType(payload, WorkBudget.unlimited())),
                        type -> DynamicMessage.getDefaultInstance(type).getParserForType());
    }

    /** Reads messages with a generated class: {@code protobufDeserializer(Order.parser())}. */
    public <T extends Message> Deserializer<T> protobufDeserializer(
            com.google.protobuf.Parser<T> parser) {
        return bytes ->
                readMessage(
                        bytes,
                        (schema, payload) -> schema.readTypes(payload, WorkBudget.unlimited()),
                        type -> parser);
    }

    private <T extends Message> T readMessage(
            byte[] bytes,
            BiFunction<ProtobufSchema, ByteBuffer, List<Descriptor>> readTypes,
            Function<Descriptor, com.google.protobuf.Parser<T>> parser) {
        ProtobufSchema schema = (ProtobufSchema) registry.schemaOf(bytes, SchemaType.PROTOBUF);
        ByteBuffer payload = WireFormat.payload(bytes);
        List<Descriptor> possible = readTypes.apply(schema, payload);
        Descriptor written = possible.get(0);
        try {
            T message = parser.apply(written).parseFrom(payload);
            String read = message.getDescriptorForType().getFullName();
            if (possible.stream().noneMatch(type -> type.getFullName().equals(read))) {
                throw new RejectedException(
                        ErrorCode.INVALID_RECORD,
                        "it is a " + written.getFullName() + ", not a " + read);
            }
            return message;
        } catch (InvalidProtocolBufferException e) {
            throw new RejectedException(
                    ErrorCode.INVALID_RECORD,
                    "it is not a " + written.getFullName() + ": " + e.getMessage());
        }
    }

    /** Checks JSON text against a schema of any format, and writes it in that format. */
    public Serializer<String> jsonSerializer(SchemaDefinition definition) {
        ParsedSchema schema = registry.parse(definition);
        return (topic, json) -> {
            byte[] payload = schema.encode(json, "");
            String subject = names.subject(topic, schema.recordName(ByteBuffer.wrap(payload)));
            return WireFormat.frame(
                    registry.version(subject, schema, register, () -> definition).id(), payload);
        };
    }

    /**
     * Like {@link #jsonSerializer(SchemaDefinition)} with a registered schema, which this call
     * fetches.
     *
     * @param messageName the Protobuf message type to write; if empty, the first
     */
    public Serializer<String> jsonSerializer(SubjectVersion name, String messageName) {
        SchemaVersion version = registry.fetch(name, false);
        ParsedSchema schema = registry.parse(version.definition());
        return (topic, json) -> WireFormat.frame(version.id(), schema.encode(json, messageName));
    }

    /** Reads values of any format as one line of JSON. */
    public Deserializer<String> jsonDeserializer() {
        return bytes -> registry.schemaOf(bytes).decode(WireFormat.payload(bytes));
    }
}
