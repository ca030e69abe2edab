package io.kq.mirror.verify;

import io.kq.broker.MirrorHost;
import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Watermarks;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.log.slice.LogSlice;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.fetch.LedLog;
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
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.runtime.heap.HeapLimit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares partitions that this node leads with the source's, reading both as a consumer would. */
public final class LeaderComparison {

    private static final int READ_BYTES = 1 << 20;

    /** A throttled or tiered source can respond without records. */
    private static final int EMPTY_RESPONSES_MAX = 60;

    private static final int WAIT_MILLIS = 500;

    private final MirrorHost host;
    private final Task task;

    public LeaderComparison(MirrorHost host, Task task) {
        this.host = host;
        this.task = task;
    }

    /** Compares each partition up to its source's end, and reports its first difference. */
    public MirrorTask run(String mirror, List<MirrorPartition> partitions) {
        Report report = new Report();
        long completed = 0;
        try (Source source = new Source(host.configDirectory(), mirror, task.cancellation())) {
            SourceCluster cluster =
                    source.connection()
                            .cluster()
                            .requireSourceOf(host.image().mirrors().require(mirror));
            for (MirrorPartition one : partitions) {
                try {
                    compare(source.connection(), cluster, one, completed)
                            .ifPresent(
                                    difference ->
                                            report.differs(
                                                    one.partition() + ": " + difference + "."));
                } catch (SourceException | RejectedException e) {
                    report.differs(one.partition() + " was not compared: " + e.getMessage());
                }
                completed += one.sourceEndOffset();
            }
        } catch (SourceException e) {
            report.differs("Node " + host.nodeId() + " compared nothing: " + e.getMessage());
        }
        return report.finished("", List.of());
    }

    private Optional<String> compare(
            SourceConnection connection,
            SourceCluster cluster,
            MirrorPartition one,
            long completed) {
        TopicPartition partition = one.partition();
        SourceCluster.Route route =
                cluster.route(partition)
                        .orElseThrow(() -> new SourceException("It has no leader on the source."));
        TopicImage topic =
                host.image()
                        .topic(partition.topic())
                        .filter(found -> found.mirror().isPresent())
                        .orElseThrow(
                                () ->
                                        new RejectedException(
                                                ErrorCode.TOPIC_NOT_FOUND, "It was deleted."));
        PartitionLeader leader =
                host.partitions().leaderOf(new TopicIdPartition(topic.id(), partition.partition()));
        LogComparison.Rules rules =
                new LogComparison.Rules(
                        one.sourceEndOffset(),
                        leader.log().config().compacted(),
                        !topic.mirror().orElseThrow().followsLogStart(),
                        host.memory().count(HeapLimit.MIRROR_COMPARED_KEYS));
        return new LogComparison(
                        offset -> readSource(connection, new Position(partition, route, offset)),
                        offset -> readCopy(leader.reads(), offset),
                        rules,
                        offset ->
                                task.report("", completed + Math.min(offset, rules.endOffset()), 0))
                .firstDifference();
    }

    private static Chunk readSource(SourceConnection connection, Position first) {
        TopicPartition partition = first.partition();
        long offset = first.offset();
        boolean decided = true;
        for (int attempt = 0; attempt < EMPTY_RESPONSES_MAX; attempt++) {
            SourceConnection.Limits limits =
                    new SourceConnection.Limits(
                            attempt < 3 ? 0 : WAIT_MILLIS, READ_BYTES, READ_BYTES, decided);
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
                throw new SourceException("The source responds with " + fetched.error() + ".");
            } else if (fetched.records().hasRemaining() || offset >= fetched.highWatermark()) {
                return new Chunk(fetched, decided);
            } else {
                decided = offset < fetched.stableOffset();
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
                                .map(
                                        one ->
                                                new Fetched.Aborted(
                                                        one.producerId(), one.firstOffset()))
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
