package io.kq.mirror.local;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.group.GroupLists;
import io.kq.broker.request.group.GroupRequests;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.broker.request.group.ShareGroupOffsets;
import io.kq.broker.request.transaction.TransactionAdmin;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.SharePosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Reaches the group coordinators through this node's request layer. */
record NodeGroups(NodeCluster node, GroupRequests groups) implements LocalGroups {
    private static final int IDS_PER_PAGE = 1_000;

    @Override
    public List<String> ids() {
        List<String> ids = new ArrayList<>();
        GroupLists.Page page;
        do {
            String after = ids.isEmpty() ? "" : ids.get(ids.size() - 1);
            GroupLists.Query query =
                    new GroupLists.Query(after, IDS_PER_PAGE, Set.of(ConsumerGroup.State.values()));
            page = node.call(context -> groups.lists().page(context, Set.of(), query));
            page.groups().forEach(group -> ids.add(group.id()));
        } while (page.more());
        return ids;
    }

    @Override
    public List<String> transactionalIds() {
        TransactionAdmin admin = node.controller().requests().transactions().admin();
        List<String> ids = new ArrayList<>();
        List<TransactionAdmin.Listed> page;
        do {
            String after = ids.isEmpty() ? "" : ids.get(ids.size() - 1);
            page =
                    node.call(context ->
                            admin.list(context, TransactionAdmin.Filter.ALL, after, IDS_PER_PAGE));
            page.forEach(one -> ids.add(one.id()));
        } while (page.size() == IDS_PER_PAGE);
        return ids;
    }

    @Override
    public List<PartitionOffset> offsets(String group) {
        return ifExists(context -> groups.offsets().fetch(context, group, List.of()));
    }

    @Override
    public void reset(String group, List<PartitionOffset> offsets, List<PartitionOffset> expected) {
        node.call(context -> groups.offsets().reset(context, group, offsets, expected, false));
    }

    @Override
    public Map<NamedPartition, SharePosition> queuePositions(String group) {
        Map<NamedPartition, SharePosition> positions = new HashMap<>();
        for (var entry :
                ifExists(context ->
                        groups.share()
                                .offsets()
                                .positions(context, group)
                                .thenApply(all -> List.copyOf(all.entrySet())))) {
            for (NamedPartition name : groups.partitions().named(List.of(entry.getKey()))) {
                positions.put(
                        name,
                        entry.getValue().orElseThrow(() -> ShareGroupOffsets.unreported(name)));
            }
        }
        return positions;
    }

    @Override
    public void resetQueue(String group, Map<NamedPartition, SharePosition> positions) {
        node.call(context -> groups.share().offsets().resume(context, group, positions));
    }

    private <T> List<T> ifExists(Function<RequestContext, Future<List<T>>> read) {
        try {
            return node.call(read);
        } catch (RejectedException e) {
            if (e.code() == ErrorCode.GROUP_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }
}
