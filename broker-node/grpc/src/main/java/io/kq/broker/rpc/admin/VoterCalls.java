package io.kq.broker.rpc.admin;

import io.grpc.MethodDescriptor;
import io.kq.broker.quorum.ChangedVoters;
import io.kq.broker.quorum.VoterChanges;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.admin.ClusterAdmin;
import io.kq.broker.request.admin.ImageWaits;
import io.kq.broker.rpc.ControllerCalls;
import io.kq.broker.rpc.forward.QuorumCodec;
import io.kq.broker.rpc.survey.DiskSurvey;
import io.kq.metadata.MetadataQuorum;
import io.kq.v1.AddVoterRequest;
import io.kq.v1.AddVoterResponse;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.DescribeQuorumResponse;
import io.kq.v1.Quorum;
import io.kq.v1.RemoveVoterRequest;
import io.kq.v1.RemoveVoterResponse;
import io.kq.v1.ReplaceVoterRequest;
import io.kq.v1.ReplaceVoterResponse;
import io.kq.v1.VoterChange;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Brings questions and wishes about the voters to the active controller. They need no request id: a
 * change that was made is found made, so each may be tried again. Any thread.
 */
public final class VoterCalls {

    /** For callers that give no deadline. */
    private static final Duration BOUND = Duration.ofSeconds(30);

    /** How long this node's image may stay behind before the caller is answered anyway. */
    private static final Duration CATCH_UP_BOUND = Duration.ofSeconds(2);

    private final VoterChanges changes;
    private final ControllerCalls controller;
    private final QuorumView view;
    private final ImageWaits waits;
    private final DiskSurvey survey;
    private final ClusterAdmin cluster;

    /** Those of this node, and of others through it. */
    public VoterCalls(
            VoterChanges changes,
            ControllerCalls controller,
            QuorumView view,
            ImageWaits waits,
            DiskSurvey survey,
            ClusterAdmin cluster) {
        this.cluster = cluster;
        this.survey = survey;
        this.changes = changes;
        this.controller = controller;
        this.view = view;
        this.waits = waits;
    }

    /**
     * Only the leader hears all voters. Where none is found within the time of an election, that is
     * the answer, with who can be reached from here.
     */
    CompletableFuture<DescribeQuorumResponse> describe(RequestContext context) {
        CompletableFuture<DescribeQuorumResponse> fromLeader =
                cluster.describeQuorum(context)
                        .thenApply(quorum -> answer(QuorumCodec.toProto(quorum)));
        return context.isForwarded()
                ? fromLeader
                : fromLeader.exceptionallyCompose(
                        nobody -> survey.reached(view.now()).thenApply(VoterCalls::answer));
    }

    private static DescribeQuorumResponse answer(Quorum quorum) {
        return DescribeQuorumResponse.newBuilder().setQuorum(quorum).build();
    }

    CompletableFuture<AddVoterResponse> add(AddVoterRequest request) {
        return seen(
                ClusterServiceGrpc.getAddVoterMethod(),
                request,
                voter ->
                        changes.add(request.getNodeId())
                                .thenApply(done -> change(done, voter))
                                .thenApply(change ->
                                        AddVoterResponse.newBuilder().setChange(change).build()),
                answer -> answer.getChange().getVersion());
    }

    CompletableFuture<RemoveVoterResponse> remove(RemoveVoterRequest request) {
        return seen(
                ClusterServiceGrpc.getRemoveVoterMethod(),
                request,
                voter ->
                        changes.remove(request.getNodeId())
                                .thenApply(done -> change(done, voter))
                                .thenApply(change ->
                                        RemoveVoterResponse.newBuilder().setChange(change).build()),
                answer -> answer.getChange().getVersion());
    }

    CompletableFuture<ReplaceVoterResponse> replace(ReplaceVoterRequest request) {
        return seen(
                ClusterServiceGrpc.getReplaceVoterMethod(),
                request,
                voter ->
                        changes.replace(request.getNodeId())
                                .thenApply(done -> change(done, voter))
                                .thenApply(change ->
                                        ReplaceVoterResponse.newBuilder()
                                                .setChange(change)
                                                .build()),
                answer -> answer.getChange().getVersion());
    }

    /** A caller reads its own change through this node. */
    private <Q, A> CompletableFuture<A> seen(
            MethodDescriptor<Q, A> method,
            Q request,
            Function<MetadataQuorum, CompletableFuture<A>> local,
            ToLongFunction<A> version) {
        return controller
                .forCaller(method, request, local, BOUND)
                .thenCompose(answer ->
                        waits.until(
                                        image -> image.index() >= version.applyAsLong(answer),
                                        CATCH_UP_BOUND)
                                .thenApply(shown -> answer));
    }

    private VoterChange change(ChangedVoters done, MetadataQuorum voter) {
        return VoterChange.newBuilder()
                .setChanged(done.changed())
                .setFound(done.found())
                .setQuorum(view.ofVoter(voter))
                .setVersion(done.index())
                .build();
    }
}
