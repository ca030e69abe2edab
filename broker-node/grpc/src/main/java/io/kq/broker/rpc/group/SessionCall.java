package io.kq.broker.rpc.group;

import io.grpc.Channel;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.kq.broker.request.InflightBudget;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.StreamingMember;
import io.kq.broker.rpc.NodeChannels;
import io.kq.metadata.coordinator.MemberStream;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.heap.RequestHeap;
import io.kq.runtime.work.PendingRequests;
import io.kq.v1.SessionRequest;
import io.kq.v1.SessionResponse;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One member's stream, from its first word on with whoever coordinates its group. A client that
 * does not read is not read from either. On the call's thread but for {@link #onPeerReady}.
 */
final class SessionCall implements StreamObserver<SessionRequest> {

    private final GroupRequests groups;
    private final NodeChannels channels;
    private final InflightBudget budget;
    private final PendingRequests commits;
    private final RequestContext context;
    private final GroupCaller caller;
    private final ServerCallStreamObserver<SessionResponse> client;
    private final MemberPermit permit;
    private final JoinMemory joinMemory = new JoinMemory(RequestHeap.PROCESS);
    private @Nullable SessionPeer peer;

    /** A message was taken and the next one is not asked for yet. Guarded by this. */
    private boolean owesRequest;

    SessionCall(
            GroupRequests groups,
            NodeChannels channels,
            InflightBudget budget,
            PendingRequests commits,
            RequestContext context,
            GroupCaller caller,
            ServerCallStreamObserver<SessionResponse> client) {
        this.groups = groups;
        this.channels = channels;
        this.context = context;

        this.budget = budget;
        this.commits = commits;
        this.caller = caller.orWith(groups.membership().patternClient(context));
        this.permit = new MemberPermit(context, this.caller.patternClient().isPresent());
        this.client = client;
        client.disableAutoRequest();
        client.setOnReadyHandler(this::onClientReady);
        client.setOnCancelHandler(this::onGone);
        client.setOnCloseHandler(joinMemory::release);
        client.request(1);
    }

    @Override
    public void onNext(SessionRequest message) {
        SessionPeer present = peer;
        if (present == null) {
            permit.require(message);
            present = open(message);
            peer = present;
        }
        try {
            permit.require(message);
            if (message.hasJoin()) {
                joinMemory.replace(message.getJoin());
            }
            present.take(message);
        } catch (RuntimeException refused) {
            // The call ends with it: nothing may be said over it any more.
            present.onGone();
            throw refused;
        }
        synchronized (this) {
            owesRequest = true;
        }
        requestIfReady(present);
    }

    private SessionPeer open(SessionRequest first) {
        if (!first.hasJoin()) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT, "the first message of a session must be a join");
        }
        String groupId = first.getJoin().getGroup();
        Optional<Function<MemberStream, StreamingMember>> local =
                groups.membership().session(groupId);
        if (local.isPresent()) {
            return new MemberCall(
                    local.get(),
                    groups.partitions(),
                    caller,
                    client,
                    budget.open(caller.connection()),
                    commits.open(),
                    this::onPeerReady);
        }
        int target = groups.coordinators().forwardTarget(context, groupId);
        Channel channel =
                channels.toNode(target)
                        .orElseThrow(() -> GrpcRemoteCoordinator.unknownAddress(target));
        return SessionForward.open(
                channel,
                caller.forwardedBy(groups.coordinators().nodeId()),
                client,
                this::onPeerReady);
    }

    private void onClientReady() {
        SessionPeer present = peer;
        if (present != null) {
            present.onClientReady();
            requestIfReady(present);
        }
    }

    private void onPeerReady() {
        SessionPeer present = peer;
        if (present != null) {
            requestIfReady(present);
        }
    }

    private synchronized void requestIfReady(SessionPeer present) {
        if (owesRequest && client.isReady() && present.isReady()) {
            owesRequest = false;
            client.request(1);
        }
    }

    private void onGone() {
        joinMemory.release();
        if (peer != null) {
            peer.onGone();
        }
    }

    @Override
    public void onError(Throwable failure) {
        onGone();
    }

    /** A client that says nothing more is gone: without heartbeats nobody is a member. */
    @Override
    public void onCompleted() {
        if (peer == null) {
            client.onCompleted();
        } else {
            peer.onHalfClosed();
        }
    }
}
