package io.kq.client;

import io.kq.client.admin.TierDescription;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The part of {@link KqAdmin} for tiered storage. */
public interface TierAdmin {

    /**
     * The local size, remote size and upload lag of each partition, by partition; none if the topic
     * is not tiered. Fails with TOPIC_NOT_FOUND.
     */
    default CompletableFuture<List<TierDescription>> describeTiers(String topic) {
        return CompletableFuture.failedFuture(
                new RejectedException(
                        ErrorCode.UNSUPPORTED, "This KqAdmin has no tiered storage."));
    }
}
