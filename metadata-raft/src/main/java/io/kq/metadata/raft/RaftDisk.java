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
 * What the Raft logs of a voter add up to, read from its disk while it does not run. Entries that
 * were never committed count too: nobody can tell them any more. Blocking.
 */
public final class RaftDisk {

    private RaftDisk() {}

    /** Reads a snapshot. */
    private interface Snapshot<I> {
        I read(Path file) throws IOException;
    }

    /** Applies an entry to an image. */
    private interface Step<I> {
        I apply(I image, ByteBuffer entry, long index, long term);
    }

    /**
     * The metadata.
     *
     * @param raftDirectory of the voter
     * @throws IOException there is none, or it cannot be read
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

    /** The groups of a coordination shard; none if it was never begun here. */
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

    private static <I> I replay(GroupDirectory group, I empty, Snapshot<I> snapshot, Step<I> step)
            throws IOException {
        SegmentSplit.settle(group);
        Optional<GroupDirectory.Snapshot> newest = group.newestSnapshot();
        I image = newest.isPresent() ? snapshot.read(newest.get().file()) : empty;
        for (Segment segment : group.segments()) {
            image = replay(segment, image, step);
        }
        return image;
    }

    private static <I> I replay(Segment segment, I before, Step<I> step) throws IOException {
        I image = before;
        try (SegmentReader reader = new SegmentReader(segment.file())) {
            for (byte[] bytes = reader.next(); bytes != null; bytes = reader.next()) {
                LogEntryProto entry = LogEntryProto.parseFrom(bytes);
                ByteBuffer content =
                        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
                if (content.hasRemaining()) {
                    image = step.apply(image, content, entry.getIndex(), entry.getTerm());
                }
            }
            // The open segment may end in what was being written when the process ended.
            boolean mayBeTorn = segment.isOpen() && reader.position() > 0;
            if (reader.tail() != SegmentReader.Tail.CLEAN && !mayBeTorn) {
                throw new IOException(segment.file() + " is damaged");
            }
        }
        return image;
    }
}
