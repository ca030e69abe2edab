package io.kq.broker.rpc.schema;

import io.grpc.MethodDescriptor;
import io.kq.broker.request.schema.RemoteRegistry;
import io.kq.broker.rpc.forward.Forwarder;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.codec.RegistryRecordCodec;
import io.kq.protocol.schema.codec.SchemaCodec;
import io.kq.v1.DeleteSchemaVersionsResponse;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.RegisterSchemaRequest;
import io.kq.v1.SchemaServiceGrpc;
import io.kq.v1.TopicServiceGrpc;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Forwards to the registry's leader over its node port. */
public final class GrpcRemoteRegistry implements RemoteRegistry {

    private final Forwarder forwarder;

    public GrpcRemoteRegistry(Forwarder forwarder) {
        this.forwarder = forwarder;
    }

    @Override
    public CompletableFuture<Integer> leaderEpoch(Attempt attempt) {
        return send(
                        attempt,
                        TopicServiceGrpc.getListTopicsMethod(),
                        ListTopicsRequest.newBuilder().addNames(RegistryRecord.TOPIC).build())
                .thenApply(response ->
                        response.getTopicsCount() == 0
                                ? NO_TOPIC
                                : response.getTopics(0).getPartitions(0).getLeaderEpoch());
    }

    @Override
    public CompletableFuture<LogPage> read(Attempt attempt, LogPosition from) {
        return send(
                        attempt,
                        SchemaServiceGrpc.getReadSchemaLogMethod(),
                        RegistryRecordCodec.request(from))
                .thenApply(RegistryRecordCodec::fromProto);
    }

    @Override
    public CompletableFuture<SchemaVersion> register(Attempt attempt, NewSchema schema) {
        return send(
                        attempt,
                        SchemaServiceGrpc.getRegisterSchemaMethod(),
                        RegisterSchemaRequest.newBuilder()
                                .setSchema(SchemaCodec.toProto(schema))
                                .build())
                .thenApply(response -> SchemaCodec.fromProto(response.getVersion()));
    }

    @Override
    public CompletableFuture<List<Integer>> delete(
            Attempt attempt, SubjectVersion target, boolean permanent) {
        return send(
                        attempt,
                        SchemaServiceGrpc.getDeleteSchemaVersionsMethod(),
                        SchemaCodec.deletion(target, permanent))
                .thenApply(DeleteSchemaVersionsResponse::getVersionsList);
    }

    @Override
    public CompletableFuture<ConfigView> alter(Attempt attempt, SubjectConfigChange change) {
        return send(
                        attempt,
                        SchemaServiceGrpc.getAlterSchemaConfigMethod(),
                        SchemaCodec.toProto(change))
                .thenApply(SchemaCodec::fromProto);
    }

    private <Q, A> CompletableFuture<A> send(
            Attempt attempt, MethodDescriptor<Q, A> method, Q request) {
        return forwarder
                .send(attempt.nodeId(), method, request, attempt.timeout(), attempt.origin())
                .orElseGet(() ->
                        CompletableFuture.failedFuture(
                                new RejectedException(
                                        ErrorCode.NOT_LEADER,
                                        "the address of node "
                                                + attempt.nodeId()
                                                + " is not known yet")));
    }
}
