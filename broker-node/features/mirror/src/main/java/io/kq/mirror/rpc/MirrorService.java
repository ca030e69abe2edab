package io.kq.mirror.rpc;

import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.GrpcServices;
import io.kq.broker.rpc.access.Access;
import io.kq.mirror.control.MirrorControl;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.rpc.MirrorCodec;
import io.kq.v1.GetMirrorTaskRequest;
import io.kq.v1.GetMirrorTaskResponse;
import io.kq.v1.ListMirrorsRequest;
import io.kq.v1.ListMirrorsResponse;
import io.kq.v1.Mirror;
import io.kq.v1.MirrorServiceGrpc;
import io.kq.v1.StartMirrorTaskRequest;
import io.kq.v1.StartMirrorTaskResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * {@code kq.v1.MirrorService}. It exists only in gRPC, so the gate alone authorizes and audits it.
 */
public final class MirrorService extends MirrorServiceGrpc.MirrorServiceImplBase {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ControllerCalls controller;
    private final MirrorControl control;

    private MirrorService(ControllerCalls controller, MirrorControl control) {
        this.controller = controller;
        this.control = control;
    }

    /** This service for clients, and the internal ones for nodes. */
    public static GrpcServices with(
            MirrorLeaderService leaders, ControllerCalls controller, MirrorControl control) {
        return new GrpcServices(
                List.of(new MirrorService(controller, control)),
                List.of(leaders, new MirrorControllerService(control)));
    }

    @Override
    public void listMirrors(
            ListMirrorsRequest request, StreamObserver<ListMirrorsResponse> observer) {
        RequestContext caller = Access.current().context();
        Answers.unary(
                observer,
                () ->
                        atController(
                                MirrorServiceGrpc.getListMirrorsMethod(),
                                request,
                                () ->
                                        control.describe(request.getName())
                                                .thenApply(MirrorService::response)),
                response -> visible(response, caller));
    }

    private static ListMirrorsResponse response(List<MirrorDescription> mirrors) {
        return ListMirrorsResponse.newBuilder()
                .addAllMirrors(mirrors.stream().map(MirrorCodec::toProto).toList())
                .build();
    }

    /** Problems name topics, groups and users. */
    private static ListMirrorsResponse visible(
            ListMirrorsResponse response, RequestContext caller) {
        if (caller.allows(Operation.ALTER_CLUSTER, Resource.CLUSTER)) {
            return response;
        }
        ListMirrorsResponse.Builder visible = ListMirrorsResponse.newBuilder();
        for (Mirror mirror : response.getMirrorsList()) {
            visible.addMirrors(
                    mirror.toBuilder()
                            .clearPartitions()
                            .addAllPartitions(
                                    mirror.getPartitionsList().stream()
                                            .filter(one ->
                                                    caller.mayDescribe(
                                                            Resource.topic(one.getTopic())))
                                            .toList())
                            .clearProblems()
                            .addAllProblems(
                                    Collections.nCopies(
                                            mirror.getProblemsCount(),
                                            "Its text needs ALTER on the cluster.")));
        }
        return visible.build();
    }

    @Override
    public void startMirrorTask(
            StartMirrorTaskRequest request, StreamObserver<StartMirrorTaskResponse> observer) {
        UUID id = taskId(request.getRequestId());
        MirrorCommand command = MirrorCodec.fromProto(request);
        Supplier<CompletableFuture<StartMirrorTaskResponse>> local =
                () ->
                        control.start(id, request.getName(), command)
                                .thenApply(task ->
                                        StartMirrorTaskResponse.newBuilder()
                                                .setTask(MirrorCodec.toProto(task))
                                                .build());
        Answers.unary(
                observer,
                () -> atController(MirrorServiceGrpc.getStartMirrorTaskMethod(), request, local),
                response -> response);
    }

    @Override
    public void getMirrorTask(
            GetMirrorTaskRequest request, StreamObserver<GetMirrorTaskResponse> observer) {
        UUID id = taskId(request.getRequestId());
        Supplier<CompletableFuture<GetMirrorTaskResponse>> local =
                () ->
                        control.poll(id)
                                .thenApply(task ->
                                        GetMirrorTaskResponse.newBuilder()
                                                .setTask(MirrorCodec.toProto(task))
                                                .build());
        Answers.unary(
                observer,
                () -> atController(MirrorServiceGrpc.getGetMirrorTaskMethod(), request, local),
                response -> response);
    }

    static UUID taskId(String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            throw new RejectedException(ErrorCode.INVALID_ARGUMENT, "request_id must be a UUID.");
        }
    }

    private <Q, A> CompletableFuture<A> atController(
            MethodDescriptor<Q, A> method, Q request, Supplier<CompletableFuture<A>> local) {
        return controller.forCaller(
                method,
                request,
                voter ->
                        voter.isActiveController()
                                ? local.get()
                                : CompletableFuture.failedFuture(
                                        new RejectedException(
                                                ErrorCode.NOT_CONTROLLER,
                                                "This node is not the active controller.")),
                TIMEOUT);
    }
}
