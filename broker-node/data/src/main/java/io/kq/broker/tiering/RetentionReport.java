package io.kq.broker.tiering;

import io.kq.metadata.MetadataSource;
import io.kq.metadata.decision.TierCommit;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.StaticRetention;
import io.kq.metadata.record.Capability;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this broker's {@link StaticRetention} in the metadata. It runs on a loop, and never blocks.
 */
public final class RetentionReport {

    private static final Logger LOG = LoggerFactory.getLogger(RetentionReport.class);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final int nodeId;
    private final StaticRetention own;
    private final MetadataSource metadata;
    private final CommitQueue commits;
    private final EventLoop loop;
    private boolean sending;
    private volatile boolean closed;

    public RetentionReport(
            int nodeId,
            StaticRetention own,
            MetadataSource metadata,
            TierPeers peers,
            EventLoop loop) {
        this.nodeId = nodeId;
        this.own = own;
        this.metadata = metadata;
        this.commits = new CommitQueue(nodeId, peers);
        this.loop = loop;
    }

    /** Follows the metadata until the result is closed. Any thread. */
    public AutoCloseable start() {
        AutoCloseable subscription =
                metadata.subscribe(delta -> {
                    if (isNeeded(delta.after())) {
                        loop.submit(this::send);
                    }
                });
        return () -> {
            closed = true;
            subscription.close();
        };
    }

    private boolean isNeeded(MetadataImage image) {
        return image.cluster().supports(Capability.RECORDED_RETENTION)
                && image.brokers().containsKey(nodeId)
                && !StaticRetention.recordedIn(image.brokerConfigs().of(nodeId)).equals(own);
    }

    private void send() {
        if (closed || sending || !isNeeded(metadata.image())) {
            return;
        }
        sending = true;
        var _ =
                commits.commit(new TierCommit.RecordRetention(own))
                        .whenComplete((done, failure) -> {
                            if (failure != null) {
                                LOG.debug("Failed to record the retention, retrying", failure);
                            }
                            loop.submit(() -> loop.schedule(RETRY, this::sendAgain));
                        });
    }

    private void sendAgain() {
        sending = false;
        send();
    }
}
