package io.kq.client.transaction;

import io.kq.client.batch.ProducerIdentity;
import io.kq.client.group.GroupMetadata;
import io.kq.client.group.GroupOffset;
import io.kq.protocol.TopicPartition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Port to the coordinator of one transactional id. A request is retried until the request timeout,
 * and then fails with a {@link io.kq.protocol.RejectedException}. Any thread.
 */
public interface CoordinatorLink {

    /** Completes with the identity of the first transaction. */
    CompletableFuture<ProducerIdentity> init();

    CompletableFuture<Void> sendOffsets(
            ProducerIdentity producer,
            GroupMetadata consumer,
            Map<TopicPartition, GroupOffset> offsets);

    /** Completes with the identity of the next transaction. */
    CompletableFuture<ProducerIdentity> end(ProducerIdentity producer, boolean commit);
}
