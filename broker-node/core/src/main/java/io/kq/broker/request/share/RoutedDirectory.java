package io.kq.broker.request.share;

import static java.util.Objects.requireNonNull;

import io.kq.broker.share.QueueHolds;
import io.kq.broker.share.ShareBacklog;
import io.kq.broker.share.ShareDescription;
import io.kq.broker.share.state.ShareKey;
import io.kq.metadata.decision.MetadataOperation.AlterTopicConfigs;
import io.kq.metadata.group.ShareStart;
import io.kq.protocol.TopicIdPartition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Gives {@link QueueHolds}, which keeps retention from deleting records that share groups still
 * need, access to the cluster: its group coordinators, partition leaders and controller.
 */
record RoutedDirectory(ShareHost host, ShareRouter router) implements QueueHolds.Directory {

    @Override
    public CompletableFuture<Map<TopicIdPartition, ShareStart>> startsOf(String groupId) {
        return host.allStarts().apply(groupId);
    }

    @Override
    public CompletableFuture<?> configure(AlterTopicConfigs change) {
        return host.topicConfigurer().apply(change);
    }

    @Override
    public CompletableFuture<Long> controllerIndex() {
        return host.controllerIndex().get();
    }

    @Override
    public CompletableFuture<Long> startOffset(ShareKey key, ShareStart start) {
        return router.describe(key.groupId(), Map.of(key.partition(), start))
                .thenApply(found -> {
                    ShareDescription description = requireNonNull(found.get(key.partition()));
                    ShareBacklog backlog = description.backlog();
                    if (backlog == null) {
                        throw requireNonNull(description.failure());
                    }
                    return backlog.startOffset();
                });
    }
}
