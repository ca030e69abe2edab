package io.kq.metadata.raft;

import io.kq.metadata.codec.ShardCodec;
import io.kq.metadata.shard.ShardBatch;
import io.kq.metadata.shard.ShardImage;
import io.kq.metadata.snapshot.FirstState;
import io.kq.metadata.snapshot.ShardSnapshotFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The state machine of a coordination shard. It applies each entry to an immutable {@link
 * ShardImage}, and passes the new image to a listener.
 */
final class ShardState implements RaftState {

    private final int shard;
    private final Consumer<ShardImage> listener;

    /**
     * Includes all applied entries. Written by Ratis' state machine updater, read by any thread.
     */
    private volatile ShardImage image = ShardImage.EMPTY;

    /**
     * Creates an empty state.
     *
     * @param listener receives each new image on a Ratis thread, and must not block
     */
    ShardState(int shard, Consumer<ShardImage> listener) {
        this.shard = shard;
        this.listener = listener;
    }

    ShardImage image() {
        return image;
    }

    @Override
    public String name() {
        return FirstState.nameOfShard(shard);
    }

    @Override
    public boolean apply(ByteBuffer entry, long index, long term) {
        ShardBatch batch = ShardCodec.decode(entry);
        ShardImage before = image;
        boolean ignored = before.ignores(batch, term);
        image = before.after(batch, index, term);
        listener.accept(image);
        return ignored;
    }

    @Override
    public long appliedIndex() {
        return image.index();
    }

    @Override
    public void load(Path snapshot) throws IOException {
        image = ShardSnapshotFile.read(snapshot);
        listener.accept(image);
    }

    @Override
    public Snapshot capture() {
        ShardImage captured = image;
        return file -> ShardSnapshotFile.write(file, captured);
    }
}
