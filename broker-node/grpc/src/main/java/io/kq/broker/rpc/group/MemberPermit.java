package io.kq.broker.rpc.group;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.broker.request.group.GroupMembership;
import io.kq.v1.GroupOffset;
import io.kq.v1.JoinGroup;
import io.kq.v1.SessionRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * That a member may be one, and read what it has subscribed to. Looked at with its first word after
 * it subscribes or ACLs change: members say something every second. What it is assigned is part of
 * that. What it commits should be, but it says so by name: refusing the names that are not there
 * would tell which ones are. On the call's thread.
 */
final class MemberPermit {

    /** Not the message itself, whose unknown fields can take any amount of heap. */
    private record Joined(String group, List<String> topics, String topicPattern) {}

    private final RequestContext context;

    /** The coordinator limits the pattern to the topics that the member may describe. */
    private final boolean patternIsLimited;

    private @Nullable Joined joined;

    /** What allowed it last; null: nothing yet. */
    private @Nullable Object version;

    MemberPermit(RequestContext context, boolean patternIsLimited) {
        this.patternIsLimited = patternIsLimited;
        this.context = context;
    }

    /**
     * Does nothing if all is allowed.
     *
     * @throws io.kq.protocol.RejectedException PERMISSION_DENIED
     */
    @SuppressWarnings("ReferenceEquality")
    void require(SessionRequest message) {
        if (message.hasJoin()) {
            JoinGroup join = message.getJoin();
            Joined next = new Joined(join.getGroup(), join.getTopicsList(), join.getTopicPattern());
            if (!next.equals(joined)) {
                joined = next;
                version = null;
            }
        }
        Joined present = joined;
        Object now = context.aclVersion();
        if (present != null && now != version) {
            GroupMembership.authorize(
                    context,
                    present.group(),
                    present.topics(),
                    patternIsLimited ? "" : present.topicPattern());
            version = now;
        }
        if (message.hasCommit() && !context.isUnrestricted()) {
            for (GroupOffset offset : message.getCommit().getOffsetsList()) {
                context.require(Operation.COMMIT_OFFSETS, Resource.topic(offset.getTopic()));
            }
        }
    }
}
