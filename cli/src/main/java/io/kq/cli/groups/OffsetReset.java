package io.kq.cli.groups;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.client.admin.GroupDescription;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** {@code --reset-offsets} of one group: a plan, and with {@code --execute} what it says. */
final class OffsetReset {

    private final Session session;
    private final String group;
    private final ResetOptions options;

    /** Empty: the reset creates the group. */
    private final Optional<GroupDescription> known;

    private final boolean share;

    OffsetReset(Session session, GroupSelection selection, String group, ResetOptions options) {
        this.known = selection.find(session, group);
        this.share = selection.isShare(known);
        this.session = session;
        this.group = group;
        this.options = options;
    }

    /** Without {@code --execute}, only has the coordinator check it. */
    void apply(SortedMap<TopicPartition, Long> plan) {
        Map<TopicPartition, GroupOffset> offsets = new HashMap<>();
        plan.forEach((partition, offset) -> offsets.put(partition, GroupOffset.of(offset)));
        try {
            session.await(
                    share
                            ? session.admin()
                                    .shareGroups()
                                    .setOffsets(group, plan, !options.execute)
                            : session.admin().setGroupOffsets(group, offsets, !options.execute));
        } catch (RejectedException e) {
            throw e.code() == ErrorCode.GROUP_NOT_EMPTY ? GroupSelection.notEmpty(e, group) : e;
        }
    }

    /**
     * The new offsets.
     *
     * @param mayBeEmpty whether a group without committed offsets is no error
     */
    SortedMap<TopicPartition, Long> plan(TopicScope scope, boolean mayBeEmpty) {
        Optional<ShareOffsets> starts =
                known.filter(found -> share).map(found -> ShareOffsets.of(session, group));
        SortedSet<TopicPartition> partitions = partitions(scope);
        if (scope.all) {
            starts.ifPresent(offsets -> partitions.addAll(offsets.partitions()));
        }
        if (partitions.isEmpty() && mayBeEmpty) {
            session.notice("Group '" + group + "' has no committed offsets.");
            return new TreeMap<>();
        } else if (partitions.isEmpty()) {
            throw CommandFailure.usage(
                    "group '" + group + "' has no committed offsets: specify topics with --topic");
        }
        return new ResetPlan(
                        session,
                        starts.map(ShareOffsets::known)
                                .or(() -> known.map(GroupDescription::committed))
                                .orElse(Map.of()),
                        partitions)
                .make(options);
    }

    private SortedSet<TopicPartition> partitions(TopicScope scope) {
        SortedSet<TopicPartition> partitions = new TreeSet<>(scope.resolve(session));
        if (scope.all) {
            GroupDescription there =
                    known.orElseThrow(() ->
                            GroupSelection.notFound(
                                    session,
                                    new RejectedException(ErrorCode.GROUP_NOT_FOUND, group),
                                    group));
            partitions.addAll(TopicScope.allOf(there));
        }
        return partitions;
    }
}
