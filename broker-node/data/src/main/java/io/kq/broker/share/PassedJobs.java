package io.kq.broker.share;

import io.kq.broker.partition.Hold;
import io.kq.broker.partition.core.share.Preview;
import io.kq.broker.share.HoldingGroups.Readers;
import io.kq.metadata.group.ShareStart;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.TopicIdPartition;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Searches a promoted partition for jobs that its groups skipped on a source that does not record
 * that, such as Kafka. A copied position looks the same whether the jobs before it were finished or
 * skipped. But a job that is not due yet has not run at its time, so one such job makes all before
 * the position count as skipped.
 *
 * <p>An instance serves one leader epoch. Only one search may run at a time. It never blocks.
 */
final class PassedJobs {

    private final TopicIdPartition id;
    private final UnclaimedJobs search;
    private final HoldRecorder recorder;

    PassedJobs(
            TopicIdPartition id,
            Function<Preview.Request, CompletableFuture<Preview>> log,
            ShareEnvironment environment,
            HoldRecorder recorder) {
        this.id = id;
        this.search = new UnclaimedJobs(log, environment);
        this.recorder = recorder;
    }

    /** The offset before which the groups claim jobs that they may have skipped, or 0. */
    long searchEnd(TopicImage topic, HoldPolicy policy, Readers readers) {
        long position =
                readers.groups().stream()
                        .flatMap(group -> Stream.ofNullable(group.starts().get(id)))
                        .mapToLong(ShareStart::offset)
                        .filter(offset -> offset != ShareStart.BY_CONFIG)
                        .min()
                        .orElse(0);
        long end = Math.min(position, policy.unknownSkipsEnd(topic, id.partition()));
        return end > readers.claimedFrom() ? end : 0;
    }

    /**
     * Completes with the offset of the first such job in {@code [from, end)}, or {@link
     * Hold#NO_RECORD}. It records the skip, so that the job is still kept after its time.
     */
    CompletableFuture<Long> firstOffset(
            TopicImage topic, HoldPolicy policy, Readers readers, long from, long end) {
        long skippedEnd = searchEnd(topic, policy, readers);
        return search.firstOffset(from, Math.min(end, skippedEnd), UnclaimedJobs.Scope.FUTURE)
                .thenApply(offset -> {
                    if (offset != Hold.NO_RECORD
                            && policy.skippedEnd(id.partition()) < skippedEnd) {
                        recorder.recordSkipInBackground(topic, id.partition(), skippedEnd);
                    }
                    return offset;
                });
    }
}
