package io.kq.log;

import io.kq.log.io.LogFile;
import io.kq.log.io.LogFiles;
import io.kq.log.io.StorageFaultException;
import io.kq.log.layout.UnconfirmedStart;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.log.producer.ProducerTable;
import io.kq.log.recovery.Damage;
import io.kq.log.retention.SegmentFacts;
import io.kq.log.segment.BatchRules;
import io.kq.log.segment.BatchScanner;
import io.kq.log.segment.LogContents;
import io.kq.log.segment.Segment;
import io.kq.log.segment.SegmentList;
import io.kq.protocol.record.RecordBatchHeader;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link LogTiering} of a {@link ReplicaLog}. It derives the producer state at an offset by
 * replaying batch headers from the nearest snapshot. Thread-safe.
 */
final class ReplicaTiering implements LogTiering {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaTiering.class);

    /** The most producers that a snapshot keeps, so that it fits into one message between nodes. */
    private static final int PRODUCERS_MAX = 20_000;

    private final LogContents contents;
    private final GuardedReads reads;

    /** Applies retention and compaction policies to the segments. */
    private final SegmentChoice choice;

    private final LogProducers producers;
    private final LogSyncer syncer;
    private final LogStartAdvancer startAdvancer;
    private final StoreServices services;

    /** The last result, from which the next upload from the same segment continues. */
    private volatile SoftReference<ReplayPoint> last = new SoftReference<>(null);

    /** The producer state before the batch at a position in a segment. */
    private record ReplayPoint(
            Segment segment, int truncationCounter, long position, ProducerSnapshot producers) {}

    ReplicaTiering(
            LogContents contents,
            GuardedReads reads,
            SegmentChoice choice,
            LogProducers producers,
            LogSyncer syncer,
            LogStartAdvancer startAdvancer,
            StoreServices services) {
        this.contents = contents;
        this.reads = reads;
        this.choice = choice;
        this.producers = producers;
        this.syncer = syncer;
        this.startAdvancer = startAdvancer;
        this.services = services;
    }

    @Override
    public Optional<ProducerSnapshot> producersAt(long offset) {
        Optional<ProducerSnapshot> atEnd =
                producers.find(table ->
                        contents.tail().endOffset() == offset
                                ? Optional.of(table.snapshot(offset))
                                : Optional.empty());
        Optional<ProducerTable> table =
                atEnd.isPresent()
                        ? atEnd.map(ProducerTable::from)
                        : reads.runGuarded(damageHandler -> replay(offset));
        return table.map(found -> {
            found.onSegmentStart(offset);
            found.expire(services.clock().epochMillis(), services.config().producerExpiry());
            found.forgetAllBut(PRODUCERS_MAX);
            return found.snapshot(offset);
        });
    }

    private Optional<ProducerTable> replay(long offset) throws IOException {
        int truncationsAtStart = contents.truncationCounter();
        SegmentList segments = contents.segments();
        int target = segments.floorIndex(offset);
        if (target < 0 || offset > contents.tail().endOffset()) {
            return Optional.empty();
        }
        int index = target;
        Optional<ReplayPoint> known =
                replayPointIn(segments.all().get(index), truncationsAtStart, offset);
        while (known.isEmpty() && index > 0) {
            known = replayPointIn(segments.all().get(--index), truncationsAtStart, offset);
        }
        Segment first = segments.all().get(index);
        ReplayPoint at =
                known.orElseGet(() ->
                        new ReplayPoint(first, truncationsAtStart, 0, blankAt(first.baseOffset())));
        at = advance(at, offset);
        for (Segment next : segments.all().subList(index + 1, target + 1)) {
            at = advance(new ReplayPoint(next, truncationsAtStart, 0, at.producers()), offset);
        }
        last = new SoftReference<>(at);
        return Optional.of(ProducerTable.from(at.producers()));
    }

    private static ProducerSnapshot blankAt(long offset) {
        return offset == 0 ? new ProducerTable().snapshot(0) : ProducerSnapshot.unknownAt(offset);
    }

    private Optional<ReplayPoint> replayPointIn(
            Segment segment, int truncationsAtStart, long offset) throws IOException {
        ReplayPoint cached = last.get();
        if (cached != null
                && cached.segment().equals(segment)
                && cached.truncationCounter() == truncationsAtStart
                && cached.producers().offset() <= offset) {
            return Optional.of(cached);
        }
        return syncer.producersAt(segment.baseOffset())
                .map(saved -> new ReplayPoint(segment, truncationsAtStart, 0, saved));
    }

    /** Applies the segment's further batches that end at or before the offset. */
    private ReplayPoint advance(ReplayPoint from, long offset) throws IOException {
        Segment segment = from.segment();
        ProducerTable table = ProducerTable.from(from.producers());
        long nowMillis = services.clock().epochMillis();
        long reached = from.producers().offset();
        long position = from.position();
        LogFile file = segment.file().pin();
        try {
            BatchScanner scanner =
                    new BatchScanner(
                            file,
                            position,
                            segment.sizeBytes(),
                            reached,
                            -1,
                            BatchScanner.LONG_READ_BYTES);
            while (reached < offset && scanner.next() && scanner.nextOffset() <= offset) {
                RecordBatchHeader header = scanner.header();
                // A flipped bit must not open or decide a transaction.
                if (header.isTransactional() && !scanner.crcMatches()) {
                    throw Damage.at(segment.path(), scanner.position(), BatchRules.CRC_PROBLEM);
                }
                scanner.marker()
                        .ifPresentOrElse(
                                marker -> table.appended(marker, header.baseOffset(), nowMillis),
                                () -> table.appended(header, nowMillis));
                table.forgetAllBut(PRODUCERS_MAX);
                reached = header.nextOffset();
                position = scanner.endPosition();
            }
            String problem = scanner.problem();
            if (problem != null) {
                throw Damage.at(segment.path(), scanner.endPosition(), problem);
            }
        } finally {
            segment.file().unpin();
        }
        table.onSegmentStart(reached);
        return new ReplayPoint(
                segment, from.truncationCounter(), position, table.snapshot(reached));
    }

    @Override
    public void beginAt(ProducerSnapshot snapshot) {
        startAdvancer.beginAt(snapshot.offset(), Optional.of(snapshot));
    }

    @Override
    public void inheritBefore(long offset) {
        producers.inheritBefore(offset);
    }

    @Override
    public UnconfirmedStart saveUnconfirmedStart(UnconfirmedStart start) {
        Optional<UnconfirmedStart> earlier = savedStart().filter(start::hasManifestOf);
        if (earlier.isEmpty()) {
            changeFiles(() -> start.write(files(), syncer.directory()));
        }
        return earlier.orElse(start);
    }

    private Optional<UnconfirmedStart> savedStart() {
        try {
            return UnconfirmedStart.read(syncer.directory());
        } catch (IOException e) {
            LOG.warn("Failed to read an earlier start, replacing it reason={}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void deleteUnconfirmedStart() {
        changeFiles(() -> UnconfirmedStart.delete(files(), syncer.directory()));
    }

    private LogFiles files() {
        return services.openFiles().files();
    }

    private void changeFiles(LogSyncer.Work change) {
        try {
            syncer.exclusively(change);
        } catch (IOException e) {
            throw services.disk().failed(StorageFaultException.of("mark", syncer.directory(), e));
        }
    }

    @Override
    public boolean hasCompactedRecords() {
        return contents.compactedTo() > contents.logStartOffset();
    }

    @Override
    public long compactedEndOffset() {
        return contents.compactedTo();
    }

    @Override
    public List<SegmentFacts> segments() {
        return choice.facts(/* byArrival= */ false);
    }

    @Override
    public List<SegmentFacts> segmentsByArrival() {
        return choice.facts(/* byArrival= */ true);
    }
}
