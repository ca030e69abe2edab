package io.kq.broker.rpc.log;

import io.kq.broker.fetch.FetchTarget;
import io.kq.broker.stream.CreditedSource;
import io.kq.protocol.RejectedException;
import io.kq.protocol.rpc.FrameBody;
import io.kq.protocol.rpc.IncomingFrame;
import io.kq.v1.FetchData;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * One subscription to a partition that another node leads. Fed by the channel's event loop, emptied
 * by the session's drain; bounded by the window of its {@link FetchForward}.
 */
final class RemoteFetchSource implements CreditedSource {

    /**
     * Data that another node sent, held on the heap until the client takes it.
     *
     * @param packed null for plain data, which is in the head
     * @param sizeBytes what it takes off a credit
     */
    record Piece(FetchData head, @Nullable ByteBuffer packed, long sizeBytes) {

        static Piece of(IncomingFrame.Part<FetchData> part) {
            return new Piece(
                    part.head(), part.packedBytes() == 0 ? null : part.packedCopy(), sizeOf(part));
        }

        static long sizeOf(IncomingFrame.Part<FetchData> part) {
            int packedBytes = part.packedBytes();
            return packedBytes == 0 ? part.head().getPlain().getSerializedSize() : packedBytes;
        }
    }

    /** Bytes on the heap as the data of a fetch answer. */
    private record HeapBody(ByteBuffer bytes) implements FrameBody {

        @Override
        public int sizeBytes() {
            return bytes.remaining();
        }

        @Override
        public void writeTo(OutputStream out, byte[] scratch) throws IOException {
            out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        }

        @Override
        public void close() {}
    }

    private final FetchForward forward;
    private final FetchStream stream;
    private final int id;
    private final FetchTarget target;
    private final Runnable wake;
    private final Queue<Piece> pieces = new ConcurrentLinkedQueue<>();
    private volatile @Nullable RejectedException failure;

    /** The last piece that was added, if it has no records. Of the channel's event loop. */
    private @Nullable Piece lastEmpty;

    RemoteFetchSource(
            FetchForward forward, FetchStream stream, int id, FetchTarget target, Runnable wake) {
        this.forward = forward;
        this.stream = stream;
        this.id = id;
        this.target = target;
        this.wake = wake;
    }

    /** Copies the part. False if it is dropped, as is everything after a part that was. */
    boolean add(IncomingFrame.Part<FetchData> part) {
        if (failure != null) {
            return false;
        }
        try {
            stream.largeBatches().reserve(part.packedBytes());
        } catch (RejectedException overloaded) {
            fail(overloaded);
            return false;
        }
        // A piece without records takes no credit, so only the newest one is kept.
        if (lastEmpty != null) {
            pieces.remove(lastEmpty);
        }
        Piece piece = Piece.of(part);
        lastEmpty = piece.sizeBytes() == 0 ? piece : null;
        pieces.add(piece);
        wake.run();
        return true;
    }

    void fail(RejectedException reason) {
        failure = reason;
        wake.run();
    }

    @Override
    public boolean hasNext() {
        return failure != null || !pieces.isEmpty();
    }

    @Override
    public boolean isMidBatch() {
        return false;
    }

    /** Pieces are passed on as they came: cut by the other node to what was asked for. */
    @Override
    public long sendNext(long creditBytes) {
        Piece piece = pieces.poll();
        if (piece == null) {
            RejectedException over = failure;
            if (over != null) {
                throw over;
            }
            return 0;
        }
        ByteBuffer packed = piece.packed();
        stream.send(
                piece.head().toBuilder().setSubscriptionId(target.id()),
                packed == null ? null : new HeapBody(packed));
        forward.consumed(piece.sizeBytes());
        return piece.sizeBytes();
    }

    @Override
    public void close() {
        forward.unsubscribe(id);
        drop();
    }

    /** Gives the window back what nobody will take. Drain. */
    void drop() {
        for (Piece p = pieces.poll(); p != null; p = pieces.poll()) {
            stream.largeBatches().dropped(p.sizeBytes());
            forward.consumed(p.sizeBytes());
        }
    }
}
