package io.kq.broker.rpc.forward;

import io.kq.broker.request.admin.Applied;
import io.kq.broker.request.admin.ConfigEntry;
import io.kq.broker.request.admin.ConfigEntry.Source;
import io.kq.broker.request.admin.ConfigEntry.Synonym;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.metadata.decision.MetadataOperation.AlterBrokerConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterGroupConfigs;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.record.MetadataRecord.BrokerConfigChanged;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.ConfigChange;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.ConfigSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Configs to and from protobuf, and how their changes are forwarded. */
public final class ConfigCodec {

    static final List<OperationCodec<?, ?>> OPERATIONS =
            List.of(alterTopic(), alterBroker(), alterGroup());

    private static final String SOURCE_PREFIX = "CONFIG_SOURCE_";

    /** Stands for the topic's id in the reply, because the response does not carry it. */
    private static final UUID UNKNOWN_TOPIC_ID = new UUID(0, 0);

    private ConfigCodec() {}

    /**
     * The resource that a request names.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static ConfigResource fromProto(io.kq.v1.ConfigResource resource) {
        return switch (resource.getType()) {
            case CONFIG_RESOURCE_TYPE_TOPIC ->
                    new ConfigResource(ConfigResource.Type.TOPIC, resource.getName());
            case CONFIG_RESOURCE_TYPE_BROKER ->
                    new ConfigResource(ConfigResource.Type.BROKER, resource.getName());
            case CONFIG_RESOURCE_TYPE_GROUP ->
                    new ConfigResource(ConfigResource.Type.GROUP, resource.getName());
            case CONFIG_RESOURCE_TYPE_UNSPECIFIED, UNRECOGNIZED ->
                    throw new RejectedException(
                                    ErrorCode.INVALID_ARGUMENT,
                                    "the resource is not a topic, a broker or a group")
                            .with("field", "resource.type");
        };
    }

    public static io.kq.v1.ConfigEntry toProto(ConfigEntry entry) {
        io.kq.v1.ConfigEntry.Builder proto =
                io.kq.v1.ConfigEntry.newBuilder()
                        .setName(entry.name())
                        .setValue(entry.value())
                        .setSource(toProto(entry.source()))
                        .setReadOnly(entry.readOnly())
                        .setSensitive(entry.isSensitive())
                        .setDocumentation(entry.documentation());
        for (Synonym synonym : entry.synonyms()) {
            proto.addSynonymsBuilder()
                    .setName(synonym.name())
                    .setValue(synonym.value())
                    .setSource(toProto(synonym.source()));
        }
        return proto.build();
    }

    static ConfigEntry fromProto(io.kq.v1.ConfigEntry entry) {
        return new ConfigEntry(
                entry.getName(),
                entry.getValue(),
                entry.getReadOnly(),
                entry.getDocumentation(),
                entry.getSynonymsList().stream()
                        .map(synonym ->
                                new Synonym(
                                        synonym.getName(),
                                        synonym.getValue(),
                                        fromProto(synonym.getSource())))
                        .toList());
    }

    private static ConfigSource toProto(Source source) {
        return ConfigSource.valueOf(SOURCE_PREFIX + source.name());
    }

    private static Source fromProto(ConfigSource source) {
        return switch (source) {
            case CONFIG_SOURCE_TOPIC -> Source.TOPIC;
            case CONFIG_SOURCE_GROUP -> Source.GROUP;
            case CONFIG_SOURCE_BROKER -> Source.BROKER;
            case CONFIG_SOURCE_ALL_BROKERS -> Source.ALL_BROKERS;
            case CONFIG_SOURCE_DEFAULT -> Source.DEFAULT;
            case CONFIG_SOURCE_NODE, CONFIG_SOURCE_UNSPECIFIED, UNRECOGNIZED -> Source.NODE;
        };
    }

    static io.kq.v1.ConfigResource broker(int brokerId) {
        return resource(
                ConfigResourceType.CONFIG_RESOURCE_TYPE_BROKER,
                brokerId == BrokerConfigChanged.ALL ? "" : Integer.toString(brokerId));
    }

    private static io.kq.v1.ConfigResource resource(ConfigResourceType type, String name) {
        return io.kq.v1.ConfigResource.newBuilder().setType(type).setName(name).build();
    }

    private static OperationCodec<?, ?> alterTopic() {
        return OperationCodec.ofChange(
                AlterTopicConfigs.class,
                ConfigServiceGrpc.getAlterConfigsMethod(),
                (id, operation) ->
                        request(
                                id,
                                resource(
                                        ConfigResourceType.CONFIG_RESOURCE_TYPE_TOPIC,
                                        operation.topic()),
                                operation.changes(),
                                operation.validateOnly()),
                (operation, response) -> new Applied<>(UNKNOWN_TOPIC_ID, response.getVersion()));
    }

    private static OperationCodec<?, ?> alterBroker() {
        return OperationCodec.ofChange(
                AlterBrokerConfigs.class,
                ConfigServiceGrpc.getAlterConfigsMethod(),
                (id, operation) ->
                        request(
                                id,
                                broker(operation.brokerId()),
                                operation.changes(),
                                operation.validateOnly()),
                (operation, response) ->
                        new Applied<>(operation.brokerId(), response.getVersion()));
    }

    private static OperationCodec<?, ?> alterGroup() {
        return OperationCodec.ofChange(
                AlterGroupConfigs.class,
                ConfigServiceGrpc.getAlterConfigsMethod(),
                (id, operation) ->
                        request(
                                id,
                                resource(
                                        ConfigResourceType.CONFIG_RESOURCE_TYPE_GROUP,
                                        operation.groupId()),
                                operation.changes(),
                                operation.validateOnly()),
                (operation, response) ->
                        new Applied<>(operation.changes().size(), response.getVersion()));
    }

    private static AlterConfigsRequest request(
            String id,
            io.kq.v1.ConfigResource resource,
            Map<String, Optional<String>> changes,
            boolean validateOnly) {
        AlterConfigsRequest.Builder request =
                AlterConfigsRequest.newBuilder()
                        .setRequestId(id)
                        .setResource(resource)
                        .setValidateOnly(validateOnly);
        changes.forEach((name, value) -> {
            ConfigChange.Builder change = request.addChangesBuilder().setName(name);
            value.ifPresent(change::setValue);
        });
        return request.build();
    }
}
