package io.kq.mirror.fetch;

import static java.util.Objects.requireNonNull;

import io.kq.broker.partition.Isolation;
import io.kq.broker.partition.LeaderLog;
import io.kq.broker.partition.PartitionLeader;
import io.kq.broker.partition.Turn;
import io.kq.broker.partition.ack.AckListener;
import io.kq.broker.partition.ack.Acks;
import io.kq.broker.partition.ack.PendingAppend;
import io.kq.broker.request.log.OpenTransaction;
import io.kq.log.PartitionLog;
import io.kq.log.PartitionLog.AppendOutcome;
import io.kq.log.disk.DiskSpace;
import io.kq.log.producer.AppendOrigin;
import io.kq.log.producer.ProducerState;
import io.kq.log.remote.read.RemoteMissException;
import io.kq.log.slice.LogSlice;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.image.TopicImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.TransactionMarker;
import io.kq.protocol.tier.TierPointer;
import io.kq.runtime.Bugs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The log of a mirror partition during one leader epoch. One thread at a time. */
public final class LedLog implements CopyLog {

    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(30);

    /** A leader that ran further ahead would drop its followers from the ISR. */
    private static final long UNREPLICATED_BYTES_MAX = 8 << 20;

    private static final int BATCHES_PER_WRITE = 256;
    private static final int READ_BYTES = 1 << 20;
    private static final int TRAILING_PLACEHOLDERS_MAX = 64;

    /** Twice what starts an upload at once. */
    private static final long UPLOAD_BACKLOG_BYTES = 128 << 20;

    private static final int DISK_FREE_PERCENT_MIN = 20;

    private final LocalBroker localBroker;
    private final PartitionLeader leader;
    private final AtomicLong unreplicatedBytes = new AtomicLong();
    private CompletableFuture<Long> deletion = CompletableFuture.completedFuture(0L);

    LedLog(LocalBroker localBroker, PartitionLeader leader) {
        this.localBroker = localBroker;
        this.leader = leader;
    }

    /** The checked bytes of a slice. */
    public static ByteBuffer bytesOf(LogSlice slice) {
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
        try {
            if (bytes.hasRemaining()) {
                slice.verify();
                slice.read(0, bytes);
            }
            return bytes.clear();
        } catch (IOException e) {
            throw new RejectedException(
                    ErrorCode.STORAGE_FAULT, "Cannot read the copy: " + e.getMessage());
        }
    }

    @Override
    public int leaderEpoch() {
        return leader.leaderEpoch();
    }

    @Override
    public long endOffset() {
        return leader.reads().logEndOffset();
    }

    @Override
    public Optional<BatchBytes> lastBatch() {
        long offset = endOffset() - 1;
        for (int i = 0;
                i < TRAILING_PLACEHOLDERS_MAX && offset >= leader.reads().logStartOffset();
                i++) {
            BatchBytes batch = read(offset, 1).get(0);
            if (batch.header().recordCount() > 0) {
                return Optional.of(batch);
            }
            offset = batch.header().baseOffset() - 1;
        }
        return Optional.empty();
    }

    @Override
    public List<BatchBytes> read(long offset) {
        return read(offset, READ_BYTES);
    }

    private List<BatchBytes> read(long offset, int maxBytes) {
        LeaderLog reads = leader.reads();
        try (LogSlice slice =
                reads.isRemote(offset)
                        ? reads.read(
                                offset,
                                reads.committedWatermarks(),
                                Isolation.READ_UNCOMMITTED,
                                maxBytes)
                        : reads.readForReplica(offset, maxBytes)) {
            if (slice.sizeBytes() == 0) {
                throw new RejectedException(ErrorCode.NOT_LEADER, "The copy was truncated.");
            }
            return BatchBytes.split(bytesOf(slice));
        } catch (RemoteMissException miss) {
            throw new RejectedException(
                    ErrorCode.NOT_READY, "The copy's last batches are being downloaded.");
        }
    }

    @Override
    public long startOffset() {
        return leader.reads().logStartOffset();
    }

    @Override
    public boolean startsBefore(int epoch) {
        return startOffset() < endOffset()
                && read(startOffset(), 1).get(0).header().leaderEpoch() < epoch;
    }

    @Override
    public boolean keepsDeleted() {
        return leader.log().mirror().filter(MirroredTopic::followsLogStart).isEmpty();
    }

    @Override
    public List<TransactionMarker> abortMarkers() {
        Map<Long, ProducerState> states = leader.log().producers();
        List<TransactionMarker> markers = new ArrayList<>();
        for (long producerId : leader.log().transactions().openTransactions().keySet()) {
            ProducerState state = requireNonNull(states.get(producerId));
            markers.add(
                    new TransactionMarker(
                            producerId,
                            state.epoch(),
                            false,
                            Math.max(0, state.coordinatorEpoch())));
        }
        return markers;
    }

    @Override
    public boolean hasOpenTransaction() {
        return !leader.log().transactions().openTransactions().isEmpty();
    }

    @Override
    public OptionalLong tombstoneMillis() {
        return localBroker
                .image()
                .topic(leader.topicId())
                .map(TopicImage::configs)
                .filter(configs -> TopicConfig.CLEANUP_POLICY.includes(configs, "compact"))
                .stream()
                .mapToLong(TopicConfig.DELETE_RETENTION_MS::number)
                .findAny();
    }

    @Override
    public void append(List<BatchBytes> batches) {
        Turn turn = new Turn(localBroker.clock());
        for (int from = 0; from < batches.size(); ) {
            List<PendingAppend> offers = new ArrayList<>();
            for (BatchBytes batch :
                    batches.subList(from, Math.min(batches.size(), from + BATCHES_PER_WRITE))) {
                offers.add(
                        new PendingAppend(
                                batch,
                                Acks.ALL,
                                ACK_TIMEOUT.toNanos(),
                                new Replicated(unreplicatedBytes, batch.sizeBytes()),
                                true,
                                AppendOrigin.MIRROR));
            }
            turn.begin();
            try {
                int taken = leader.append(offers, turn);
                offers.subList(0, taken)
                        .forEach(offer -> unreplicatedBytes.addAndGet(offer.batch().sizeBytes()));
                from += taken;
            } finally {
                turn.end();
            }
        }
    }

    private record Replicated(AtomicLong unreplicatedBytes, int sizeBytes) implements AckListener {

        @Override
        public void onAcknowledged(AppendOutcome outcome, long logStartOffset) {
            unreplicatedBytes.addAndGet(-sizeBytes);
        }

        @Override
        public void onAbandoned(RejectedException reason) {
            unreplicatedBytes.addAndGet(-sizeBytes);
        }

        @Override
        public void onTurnEnd() {}
    }

    boolean awaitsFollowers() {
        return unreplicatedBytes.get() > UNREPLICATED_BYTES_MAX;
    }

    /** A tiered backlog can be larger than the disks, which other topics need too. */
    boolean awaitsUploads() {
        MetadataImage image = localBroker.image();
        PartitionLog log = leader.log();
        if (image.topic(leader.topicId()).filter(TopicImage::isTiered).isEmpty()
                || log.sizeBytes() < UPLOAD_BACKLOG_BYTES
                || localBroker.dataDirectories().stream()
                        .map(DiskSpace::of)
                        .noneMatch(LedLog::isFilling)) {
            return false;
        }
        long uploaded =
                image.tiers().pointer(log.partition()).map(TierPointer::endOffset).orElse(0L);
        // An open transaction is uploaded only after its marker has been fetched.
        long stable = leader.reads().committedWatermarks().lastStableOffset();
        return log.bytesFrom(Math.max(uploaded, log.logStartOffset())) - log.bytesFrom(stable)
                > UPLOAD_BACKLOG_BYTES;
    }

    private static boolean isFilling(DiskSpace disk) {
        return disk.isKnown() && disk.freeBytes() < disk.totalBytes() / 100 * DISK_FREE_PERCENT_MIN;
    }

    @Override
    public void followStart(long offset) {
        long start = Math.min(offset, leader.reads().readableEnd());
        if (start > leader.reads().logStartOffset() && deletion.isDone() && !keepsDeleted()) {
            deletion =
                    leader.deleteRecords(start)
                            .exceptionally(Bugs.orSkip("Failed to delete records"));
        }
    }

    /** Writes an abort marker for each open transaction, and returns their first offsets. */
    Collection<Long> abortOpenTransactions() {
        Map<Long, Long> open = leader.log().transactions().openTransactions();
        Map<Long, ProducerState> states = open.isEmpty() ? Map.of() : leader.log().producers();
        open.forEach((producerId, firstOffset) -> {
            ProducerState state = requireNonNull(states.get(producerId));
            // After a failure, the transaction is still open at the next call.
            var _ =
                    localBroker
                            .requests()
                            .log()
                            .producers()
                            .abort(
                                    new OpenTransaction(
                                            leader.log().partition(),
                                            producerId,
                                            state.epoch(),
                                            state.coordinatorEpoch(),
                                            firstOffset))
                            .exceptionally(Bugs.orSkip("Failed to abort a transaction"));
        });
        return open.values();
    }
}
