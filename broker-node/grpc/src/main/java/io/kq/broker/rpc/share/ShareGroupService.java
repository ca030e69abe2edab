package io.kq.broker.rpc.share;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.redrive.DeadLetterRequests;
import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.access.Access;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.v1.AcknowledgeRequest;
import io.kq.v1.AcknowledgeResponse;
import io.kq.v1.AlterShareOffsetsRequest;
import io.kq.v1.AlterShareOffsetsResponse;
import io.kq.v1.DeleteShareOffsetsRequest;
import io.kq.v1.DeleteShareOffsetsResponse;
import io.kq.v1.EndBackoffsRequest;
import io.kq.v1.EndBackoffsResponse;
import io.kq.v1.GetSchedulingLimitsRequest;
import io.kq.v1.GetSchedulingLimitsResponse;
import io.kq.v1.GetShareGroupRequest;
import io.kq.v1.GetShareGroupResponse;
import io.kq.v1.JoinRequest;
import io.kq.v1.JoinResponse;
import io.kq.v1.LeaveRequest;
import io.kq.v1.LeaveResponse;
import io.kq.v1.ListDeadLettersRequest;
import io.kq.v1.ListDeadLettersResponse;
import io.kq.v1.ReceiveRequest;
import io.kq.v1.ReceiveResponse;
import io.kq.v1.RedriveDeadLettersRequest;
import io.kq.v1.RedriveDeadLettersResponse;
import io.kq.v1.RedriveSelectedDeadLettersRequest;
import io.kq.v1.RedriveSelectedDeadLettersResponse;
import io.kq.v1.ShareGroupServiceGrpc.ShareGroupServiceImplBase;
import io.kq.v1.ShareOffset;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** {@code kq.v1.ShareGroupService} on this node. */
public final class ShareGroupService extends ShareGroupServiceImplBase implements AutoCloseable {

    private static final int RECORDS_MAX = 10_000;

    /** A response stays below the 4 MiB that clients take, unless its one record is larger. */
    private static final int BYTES_MAX = 2 << 20;

    private static final Duration WAIT_MAX = Duration.ofMinutes(5);

    /** A wait ends this long before the call's deadline, so that its response arrives. */
    private static final Duration DEADLINE_MARGIN = Duration.ofMillis(100);

    private final ShareServices node;
    private final DeadLetterRequests deadLetters;
    private final Set<JoinCall> joins = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    public ShareGroupService(ShareServices node, DeadLetterRequests deadLetters) {
        this.node = node;
        this.deadLetters = deadLetters;
    }

    private static RequestContext context() {
        return Access.current().context();
    }

    @Override
    public void join(JoinRequest request, StreamObserver<JoinResponse> observer) {
        String memberId =
                request.getMemberId().isEmpty()
                        ? node.random().nextUuid().toString()
                        : request.getMemberId();
        Member member = new Member(context(), request.getGroup(), memberId);
        Set<String> topics = new TreeSet<>(request.getTopicsList());
        // Before there is a call whose end makes the member leave with the node's own rights.
        authorize(member, topics);
        if (stopping) {
            throw stopped();
        }
        var client = (ServerCallStreamObserver<JoinResponse>) observer;
        JoinCall call = new JoinCall(node, member, topics, client);
        joins.add(call);
        client.setOnCloseHandler(() -> joins.remove(call));
        client.setOnCancelHandler(() -> {
            joins.remove(call);
            call.onCancelled(client.isCancelled() && !stopping);
        });
        call.start();
    }

    private void authorize(Member member, Set<String> topics) {
        node.shares().authorize(member.context(), member.groupId(), member.memberId());
        if (topics.isEmpty()) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "topics is empty; name at least one.");
        }
        topics.forEach(topic -> member.context().require(Operation.FETCH, Resource.topic(topic)));
    }

    @Override
    public void receive(ReceiveRequest request, StreamObserver<ReceiveResponse> observer) {
        RequestContext context = context();
        Member member = new Member(context, request.getGroup(), request.getMemberId());
        Set<String> topics = new TreeSet<>(request.getTopicsList());
        long recordsAsked = Integer.toUnsignedLong(request.getMaxRecords());
        long waitMillis =
                Math.min(
                        Integer.toUnsignedLong(request.getMaxWaitMs()),
                        context.timeLeft(WAIT_MAX).minus(DEADLINE_MARGIN).toMillis());
        ReceiveCall.Request wanted =
                new ReceiveCall.Request(
                        member,
                        (int) Math.max(1, Math.min(RECORDS_MAX, recordsAsked)),
                        Math.min(BYTES_MAX, context.fetchBytesMax()),
                        Duration.ofMillis(Math.max(0, waitMillis)),
                        request.getPreferLocal() ? node.nodeId() : -1,
                        node.random().nextInt(Integer.MAX_VALUE));
        ReceiveCall call =
                new ReceiveCall(
                        wanted,
                        () -> {
                            authorize(member, topics);
                            return QueueRoutes.of(node, topics);
                        },
                        node::leader,
                        node.timers(),
                        node.clock());
        CancellableCalls.respond(observer, call.start(), Function.identity());
    }

    @Override
    public void acknowledge(
            AcknowledgeRequest request, StreamObserver<AcknowledgeResponse> observer) {
        Answers.unary(
                observer,
                () -> AcknowledgeCall.start(node, context(), request),
                Function.identity());
    }

    @Override
    public void leave(LeaveRequest request, StreamObserver<LeaveResponse> observer) {
        Member member = new Member(context(), request.getGroup(), request.getMemberId());
        Answers.unary(
                observer,
                () -> MemberExit.run(node, member),
                wasMember -> LeaveResponse.getDefaultInstance());
    }

    @Override
    public void getShareGroup(
            GetShareGroupRequest request, StreamObserver<GetShareGroupResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        request.getIncludeFinished()
                                ? DescribeCall.withFinished(node, context(), request.getGroup())
                                : DescribeCall.start(node, context(), request.getGroup()),
                Function.identity());
    }

    @Override
    public void alterShareOffsets(
            AlterShareOffsetsRequest request, StreamObserver<AlterShareOffsetsResponse> observer) {
        Map<NamedPartition, Long> offsets = new HashMap<>();
        for (ShareOffset offset : request.getOffsetsList()) {
            NamedPartition partition = new NamedPartition(offset.getTopic(), offset.getPartition());
            if (offsets.put(partition, offset.getStartOffset()) != null) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT, "Partition " + partition + " is named twice.");
            }
        }
        Answers.unary(
                observer,
                () ->
                        node.groups()
                                .share()
                                .offsets()
                                .reset(
                                        context(),
                                        request.getGroup(),
                                        offsets,
                                        request.getValidateOnly()),
                done -> AlterShareOffsetsResponse.getDefaultInstance());
    }

    @Override
    public void deleteShareOffsets(
            DeleteShareOffsetsRequest request,
            StreamObserver<DeleteShareOffsetsResponse> observer) {
        Set<String> topics = new TreeSet<>(request.getTopicsList());
        Answers.unary(
                observer,
                () -> node.groups().share().offsets().delete(context(), request.getGroup(), topics),
                done -> DeleteShareOffsetsResponse.getDefaultInstance());
    }

    @Override
    public void endBackoffs(
            EndBackoffsRequest request, StreamObserver<EndBackoffsResponse> observer) {
        String groupId = request.getGroup();
        Answers.unary(
                observer,
                () ->
                        node.groups()
                                .share()
                                .offsets()
                                .endBackoffs(
                                        context(),
                                        groupId,
                                        starts -> node.shares().endBackoffs(groupId, starts)),
                count -> EndBackoffsResponse.newBuilder().setRecordCount(count).build());
    }

    @Override
    public void getSchedulingLimits(
            GetSchedulingLimitsRequest request,
            StreamObserver<GetSchedulingLimitsResponse> observer) {
        Answers.unary(
                observer,
                () -> node.shares().schedulingLimits(context(), request.getTopic()),
                limits ->
                        GetSchedulingLimitsResponse.newBuilder()
                                .setMaxDelayMs(limits.delayMillisMax())
                                .setHasGroup(limits.hasGroup())
                                .setSizeLimited(limits.sizeLimited())
                                .setDeadLetters(limits.deadLetters())
                                .build());
    }

    @Override
    public void listDeadLetters(
            ListDeadLettersRequest request, StreamObserver<ListDeadLettersResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        deadLetters.list(
                                context(),
                                request.getGroup(),
                                DeadLetterMessages.listFromProto(request)),
                DeadLetterMessages::pageToProto);
    }

    @Override
    public void redriveDeadLetters(
            RedriveDeadLettersRequest request,
            StreamObserver<RedriveDeadLettersResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        deadLetters.redrive(
                                context(),
                                request.getGroup(),
                                DeadLetterMessages.redriveFromProto(request)),
                DeadLetterMessages::outcomeToProto);
    }

    @Override
    public void redriveSelectedDeadLetters(
            RedriveSelectedDeadLettersRequest request,
            StreamObserver<RedriveSelectedDeadLettersResponse> observer) {
        Answers.unary(
                observer,
                () ->
                        deadLetters.redrive(
                                context(),
                                request.getGroup(),
                                DeadLetterMessages.selectionFromProto(request)),
                outcome ->
                        RedriveSelectedDeadLettersResponse.newBuilder()
                                .setOutcome(DeadLetterMessages.outcomeToProto(outcome))
                                .build());
    }

    private static RejectedException stopped() {
        return new RejectedException(
                ErrorCode.NOT_READY, "The node is stopping; call Join at another one.");
    }

    /** Ends all Join calls. Their members keep their records. */
    @Override
    public void close() {
        stopping = true;
        joins.forEach(call -> call.end(stopped()));
    }
}
