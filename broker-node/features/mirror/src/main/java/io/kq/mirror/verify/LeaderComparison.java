package io.kq.mirror.verify;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Watermarks;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.log.slice.LogSlice;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.fetch.LedLog;
import io.kq.mirror.fetch.LocalBroker;
import io.kq.mirror.source.Fetched;
import io.kq.mirror.source.Source;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceConnection;
import io.kq.mirror.source.SourceConnection.Position;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Report;
import io.kq.mirror.verify.RecordStream.Chunk;
import io.kq.mirror.work.Task;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.runtime.heap.HeapLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares partitions that this node leads with the source's, reading both as a consumer would. */
public final class LeaderComparison {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderComparison.class);
    private static final int READ_BYTES = 1 << 20;

    /** A throttled or tiered source can respond without records. */
    private static final int EMPTY_RESPONSES_MAX = 60;

    /** Of those, how many may have taken the whole wait for a backlog. */
    private static final int FULL_WAITS_MAX = 3;

    /** Together they outlast an election or a short restart on the source. */
    private static final int RETRIES_MAX = 30;

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final LocalBroker localBroker;
    private final Task task;

    /** Null before the first read, and after a failed one. */
    private @Nullable SourceCluster cluster;

    /** Since the last successful read, so that an absent source is waited for only once. */
    private int retryCount;

    public LeaderComparison(LocalBroker localBroker, Task task) {
        this.localBroker = localBroker;
        this.task = task;
    }

    /**
     * Compares each partition up to its source's end, and reports its first difference. The
     * result's partitions are those that have deleted records of the source, named in the detail.
     */
    public MirrorTask run(String mirror, List<MirrorPartition> partitions) {
        Report report = new Report();
        List<MirrorPartition> trimmed = new ArrayList<>();
        long completed = 0;
        try (Source source =
                new Source(localBroker.sourceDirectory(), mirror, task.cancellation())) {
            SourceConnection connection = source.connection();
            MirrorLink link = localBroker.image().mirrors().require(mirror);
            for (MirrorPartition one : partitions) {
                try {
                    LogComparison logs = comparison(connection, link, one, completed);
                    logs.firstDifference()
                            .ifPresent(what -> report.differs(one.partition() + ": " + what + "."));
                    logs.deletedHere().ifPresent(range -> trimmed.add(one.in(one.state(), range)));
                } catch (SourceException | RejectedException e) {
                    report.differs(one.partition() + " was not compared: " + e.getMessage());
                }
                completed += one.sourceEndOffset();
            }
        } catch (SourceException e) {
            report.differs("Node " + localBroker.nodeId() + " compared nothing: " + e.getMessage());
        }
        return report.finished("", trimmed);
    }

    private LogComparison comparison(
            SourceConnection connection, MirrorLink link, MirrorPartition one, long completed) {
        TopicPartition partition = one.partition();

        TopicImage topic =
                localBroker
                        .image()
                        .topic(partition.topic())
                        .filter(found -> found.mirror().isPresent())
                        .orElseThrow(() ->
                                new RejectedException(
                                        ErrorCode.TOPIC_NOT_FOUND, "It was deleted."));
        PartitionLeader leader =
                localBroker
                        .partitions()
                        .leaderOf(new TopicIdPartition(topic.id(), partition.partition()));
        LogComparison.Rules rules =
                new LogComparison.Rules(
                        one.sourceEndOffset(),
                        leader.log().config().compacted(),
                        !topic.mirror().orElseThrow().followsLogStart(),
                        localBroker.memory().count(HeapLimit.MIRROR_COMPARED_KEYS));
        return new LogComparison(
                offset -> readRetrying(connection, link, partition, offset),
                offset -> readCopy(leader.reads(), offset),
                rules,
                offset -> task.report("", completed + Math.min(offset, rules.endOffset()), 0));
    }

    /** A comparison can take hours, in which leaders move and idle connections are closed. */
    private Chunk readRetrying(
            SourceConnection connection, MirrorLink link, TopicPartition partition, long offset) {
        while (true) {
            try {
                if (cluster == null) {
                    cluster = connection.cluster().requireSourceOf(link);
                }
                SourceCluster.Route route =
                        cluster.route(partition)
                                .orElseThrow(() ->
                                        new SourceException("It has no leader on the source."));
                Chunk chunk = readSource(connection, new Position(partition, route, offset));
                retryCount = 0;
                return chunk;
            } catch (SourceException e) {
                if (++retryCount > RETRIES_MAX) {
                    throw e;
                }
                LOG.info(
                        "Failed to read for a comparison, retrying partition={} reason={}",
                        partition,
                        e.getMessage());
                cluster = null;
                task.cancellation().pause(RETRY_PAUSE);
            }
        }
    }

    private Chunk readSource(SourceConnection connection, Position first) {
        TopicPartition partition = first.partition();
        long offset = first.offset();
        boolean decided = true;
        int waitMillis = 0;
        long deadlineNanos =
                localBroker.clock().nanoTime()
                        + connection.backlogWait().toNanos() * FULL_WAITS_MAX;
        for (int attempt = 0; attempt < EMPTY_RESPONSES_MAX; attempt++) {
            SourceConnection.Limits limits =
                    new SourceConnection.Limits(waitMillis, READ_BYTES, READ_BYTES, decided);
            Fetched fetched =
                    connection
                            .fetch(List.of(new Position(partition, first.route(), offset)), limits)
                            .get(partition);
            if (fetched == null) {
                continue;
            }
            long start =
                    fetched.isOutOfRange()
                            ? connection
                                    .startOffsets(Map.of(partition, first.route()))
                                    .getOrDefault(partition, offset)
                            : offset;
            if (start > offset) {
                offset = start;
            } else if (!fetched.error().isEmpty()) {
                String why = "The source responds with " + fetched.error() + ".";
                boolean lasts =
                        fetched.isOutOfRange()
                                || fetched.error().equals("TOPIC_AUTHORIZATION_FAILED");
                throw lasts
                        ? new RejectedException(ErrorCode.FAILED_PRECONDITION, why)
                        : new SourceException(why);
            } else if (fetched.records().hasRemaining() || offset >= fetched.highWatermark()) {
                return new Chunk(fetched, decided);
            } else if (waitMillis > 0 && localBroker.clock().nanoTime() - deadlineNanos > 0) {
                break;
            } else {
                decided = offset < fetched.stableOffset();
                waitMillis = (int) connection.backlogWait().toMillis();
            }
        }
        throw new SourceException("The source returns no records at offset " + offset + ".");
    }

    private Chunk readCopy(LeaderLog log, long wanted) {
        while (true) {
            Watermarks marks = log.committedWatermarks();
            long offset = Math.min(Math.max(wanted, marks.logStartOffset()), marks.highWatermark());
            boolean decided = offset < marks.lastStableOffset();
            try (LogSlice slice =
                    log.read(
                            offset,
                            marks,
                            decided ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED,
                            READ_BYTES)) {
                List<Fetched.Aborted> aborted =
                        slice.abortedTransactions().stream()
                                .map(one ->
                                        new Fetched.Aborted(one.producerId(), one.firstOffset()))
                                .toList();
                return new Chunk(
                        new Fetched(
                                "",
                                marks.logStartOffset(),
                                marks.lastStableOffset(),
                                marks.highWatermark(),
                                LedLog.bytesOf(slice),
                                aborted),
                        decided);
            } catch (RemoteMissException miss) {
                task.cancellation().await(miss.ready().thenApply(ready -> true));
            }
        }
    }
}
