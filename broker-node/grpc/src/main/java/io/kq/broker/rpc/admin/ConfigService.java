package io.kq.broker.rpc.admin;

import io.grpc.stub.StreamObserver;
import io.kq.broker.config.TopicDefaultKeys;
import io.kq.broker.request.admin.AdminOperations;
import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.broker.rpc.forward.ConfigCodec;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.AlterConfigsResponse;
import io.kq.v1.ConfigChange;
import io.kq.v1.ConfigServiceGrpc.ConfigServiceImplBase;
import io.kq.v1.DescribeConfigsRequest;
import io.kq.v1.DescribeConfigsResponse;
import io.kq.v1.ListConfigChange;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The gRPC service for the configs of topics and the settings of brokers. */
public final class ConfigService extends ConfigServiceImplBase {

    private final AdminOperations admin;

    public ConfigService(AdminOperations admin) {
        this.admin = admin;
    }

    @Override
    public void describeConfigs(
            DescribeConfigsRequest request, StreamObserver<DescribeConfigsResponse> observer) {
        ConfigResource resource = ConfigCodec.fromProto(request.getResource());
        Set<String> names =
                request.getNamesList().stream()
                        .map(name ->
                                resource.type() == ConfigResource.Type.BROKER
                                        ? TopicDefaultKeys.canonical(name)
                                        : name)
                        .collect(Collectors.toSet());
        Answers.unary(
                observer,
                () -> admin.configs().describe(Access.current().context(), resource),
                entries ->
                        DescribeConfigsResponse.newBuilder()
                                .addAllEntries(
                                        entries.stream()
                                                .filter(entry ->
                                                        names.isEmpty()
                                                                || names.contains(entry.name()))
                                                .map(ConfigCodec::toProto)
                                                .toList())
                                .build());
    }

    @Override
    public void alterConfigs(
            AlterConfigsRequest request, StreamObserver<AlterConfigsResponse> observer) {
        ConfigResource resource = ConfigCodec.fromProto(request.getResource());
        UUID id = RequestIds.parse(request.getRequestId(), admin.changes());
        List<ConfigEdit> edits =
                Stream.concat(
                                request.getChangesList().stream().map(ConfigService::edit),
                                request.getListChangesList().stream().map(ConfigService::listEdit))
                        .toList();
        Answers.unary(
                observer,
                () ->
                        admin.configs()
                                .alter(
                                        Access.current().context(),
                                        id,
                                        resource,
                                        edits,
                                        request.getValidateOnly()),
                applied ->
                        AlterConfigsResponse.newBuilder()
                                .setVersion(applied.version())
                                .addAllWarnings(applied.reply())
                                .setListChangeCount(request.getListChangesCount())
                                .build());
    }

    private static ConfigEdit edit(ConfigChange change) {
        return change.hasValue()
                ? ConfigEdit.set(change.getName(), change.getValue())
                : ConfigEdit.delete(change.getName());
    }

    private static ConfigEdit listEdit(ListConfigChange change) {
        ConfigEdit.Kind kind =
                switch (change.getOperation()) {
                    case LIST_OPERATION_APPEND -> ConfigEdit.Kind.APPEND;
                    case LIST_OPERATION_SUBTRACT -> ConfigEdit.Kind.SUBTRACT;
                    case LIST_OPERATION_UNSPECIFIED, UNRECOGNIZED ->
                            throw new RejectedException(
                                            ErrorCode.INVALID_ARGUMENT,
                                            "The operation on config "
                                                    + change.getName()
                                                    + " must be APPEND or SUBTRACT.")
                                    .with("field", "list_changes.operation");
                };
        return new ConfigEdit(change.getName(), kind, String.join(",", change.getElementsList()));
    }
}
