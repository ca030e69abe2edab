package io.kq.log.remote.read;

import io.kq.log.PartitionLog.TimestampAndOffset;
import io.kq.log.TimedRecords;
import io.kq.log.remote.format.ObjectFooter;
import io.kq.log.remote.format.TierEntry;
import io.kq.protocol.record.RecordBatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds records by their timestamp among the offsets {@code [fromOffset, bound)}. Pages, objects,
 * blocks and batches form a tree in which each node has the largest timestamp below it, so a search
 * downloads one block, and another for each end of the range that cuts one.
 */
record TimeSearch(RemoteIndex index, long fromOffset, long bound) {

    private sealed interface Node {
        long baseOffset();

        long endOffset();

        long maxTimestampMillis();
    }

    /**
     * A page, an object or a block.
     *
     * @param children downloads them, or throws as {@link DownloadCache#get}
     */
    private record Branch(
            long baseOffset, long endOffset, long maxTimestampMillis, Supplier<List<Node>> children)
            implements Node {}

    private record Batch(
            long baseOffset, long endOffset, long maxTimestampMillis, TimedRecords records)
            implements Node {}

    /** The first record with at least this timestamp. */
    Optional<TimestampAndOffset> first(long timestampMillis) {
        return first(entries(index.manifest().entries()), timestampMillis);
    }

    private Optional<TimestampAndOffset> first(List<Node> nodes, long timestampMillis) {
        for (Node node : nodes) {
            if (!overlaps(node) || node.maxTimestampMillis() < timestampMillis) {
                continue;
            }
            Optional<TimestampAndOffset> found =
                    node instanceof Batch batch
                            ? batch.records()
                                    .first(timestampMillis, fromOffset)
                                    .filter(record -> record.offset() < bound)
                            : first(((Branch) node).children().get(), timestampMillis);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** The first record with the largest timestamp, if that is at least {@code floorMillis}. */
    Optional<TimestampAndOffset> newest(long floorMillis) {
        TimestampAndOffset none = new TimestampAndOffset(floorMillis, Long.MAX_VALUE);
        return Optional.of(newest(entries(index.manifest().entries()), none))
                .filter(found -> !found.equals(none));
    }

    private TimestampAndOffset newest(List<Node> nodes, TimestampAndOffset known) {
        TimestampAndOffset best = known;
        Comparator<Node> newestFirst =
                Comparator.comparingLong(Node::maxTimestampMillis).reversed();
        for (Node node : nodes.stream().filter(this::overlaps).sorted(newestFirst).toList()) {
            if (!beats(node.maxTimestampMillis(), node.baseOffset(), best)) {
                break;
            }
            TimestampAndOffset found =
                    node instanceof Batch batch
                            ? batch.records()
                                    .newest(best.timestampMillis(), fromOffset, bound)
                                    .orElse(best)
                            : newest(((Branch) node).children().get(), best);
            if (beats(found.timestampMillis(), found.offset(), best)) {
                best = found;
            }
        }
        return best;
    }

    private static boolean beats(long timestampMillis, long offset, TimestampAndOffset other) {
        return timestampMillis > other.timestampMillis()
                || (timestampMillis == other.timestampMillis() && offset < other.offset());
    }

    private boolean overlaps(Node node) {
        return node.baseOffset() < bound && node.endOffset() > fromOffset;
    }

    private List<Node> entries(List<TierEntry> entries) {
        return entries.stream()
                .<Node>map(entry ->
                        new Branch(
                                entry.baseOffset(),
                                entry.endOffset(),
                                entry.maxTimestampMillis(),
                                () -> entry.isPage() ? entries(index.page(entry)) : blocks(entry)))
                .toList();
    }

    private List<Node> blocks(TierEntry object) {
        ObjectFooter footer = index.footer(object);
        return IntStream.range(0, footer.blocks().size())
                .mapToObj(i -> block(RemoteIndex.range(object, footer, i, i + 1)))
                .toList();
    }

    private Node block(Chunk.Range range) {
        return new Branch(
                range.baseOffset(),
                range.endOffset(),
                range.blocks().get(0).maxTimestampMillis(),
                () -> batches(index.block(range).value()));
    }

    private static List<Node> batches(Chunk block) {
        ByteBuffer bytes = block.bytes(0, block.range().sizeBytes());
        List<Node> batches = new ArrayList<>();
        int position = 0;
        while (position < bytes.limit()) {
            RecordBatchHeader header = RecordBatchHeader.read(bytes, position);
            batches.add(
                    new Batch(
                            header.baseOffset(),
                            header.nextOffset(),
                            header.maxTimestamp(),
                            new TimedRecords(header, bytes.slice(position, header.sizeBytes()))));
            position += header.sizeBytes();
        }
        return batches;
    }
}
