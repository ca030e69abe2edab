package io.kq.metadata.raft;

import io.kq.metadata.codec.BatchCodec;
import io.kq.metadata.codec.ShardCodec;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.raft.GroupDirectory.Segment;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.snapshot.ShardSnapshotFile;
import io.kq.metadata.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Rebuilds the images of a stopped voter from the snapshots and logs on its disk. Uncommitted
 * entries are applied too, because the disk does not record the commit index. Blocking.
 */
public final class RaftDisk {

    private RaftDisk() {}

    /** Reads a snapshot. */
    private interface SnapshotReader<I> {
        I read(Path file) throws IOException;
    }

    /** Applies an entry to an image. */
    private interface EntryApplier<I> {
        I apply(I image, ByteBuffer entry, long index, long term);
    }

    /**
     * Reads the metadata image.
     *
     * @param raftDirectory the voter's Raft directory
     * @throws IOException if there is no metadata, or it cannot be read
     */
    public static MetadataImage metadata(Path raftDirectory, String clusterId) throws IOException {
        MetadataImage image =
                replay(
                        GroupDirectory.of(raftDirectory, RaftNames.groupId(clusterId)),
                        MetadataImage.EMPTY,
                        SnapshotFile::read,
                        (before, entry, index, term) ->
                                index <= before.index()
                                        ? before
                                        : ImageTransition.apply(
                                                        before,
                                                        BatchCodec.decode(entry),
                                                        index,
                                                        term)
                                                .after());
        if (image.cluster().id().isEmpty()) {
            throw new IOException("there is no metadata in " + raftDirectory);
        }
        return image;
    }

    /**
     * Reads the image of a coordination shard, which is empty if this voter never had the shard.
     */
    public static ShardImage shard(Path raftDirectory, String clusterId, int shard)
            throws IOException {
        return replay(
                GroupDirectory.of(raftDirectory, RaftNames.shardId(clusterId, shard)),
                ShardImage.EMPTY,
                ShardSnapshotFile::read,
                (before, entry, index, term) ->
                        index <= before.index()
                                ? before
                                : before.after(ShardCodec.decode(entry), index, term));
    }

    private static <I> I replay(
            GroupDirectory group, I empty, SnapshotReader<I> snapshot, EntryApplier<I> applier)
            throws IOException {
        SegmentSplit.settle(group);
        Optional<GroupDirectory.Snapshot> newest = group.newestSnapshot();
        I image = newest.isPresent() ? snapshot.read(newest.get().file()) : empty;
        for (Segment segment : group.segments()) {
            image = replay(segment, image, applier);
        }
        return image;
    }

    private static <I> I replay(Segment segment, I before, EntryApplier<I> applier)
            throws IOException {
        I image = before;
        try (SegmentReader reader = new SegmentReader(segment.file())) {
            for (byte[] bytes = reader.next(); bytes != null; bytes = reader.next()) {
                LogEntryProto entry = LogEntryProto.parseFrom(bytes);
                ByteBuffer content =
                        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
                if (content.hasRemaining()) {
                    image = applier.apply(image, content, entry.getIndex(), entry.getTerm());
                }
            }
            // The open segment may end in a write that a crash interrupted.
            boolean mayBeTorn = segment.isOpen() && reader.position() > 0;
            if (reader.tail() != SegmentReader.Tail.CLEAN && !mayBeTorn) {
                throw new IOException(segment.file() + " is damaged");
            }
        }
        return image;
    }
}
