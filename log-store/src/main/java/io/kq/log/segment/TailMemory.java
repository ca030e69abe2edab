package io.kq.log.segment;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A bounded number of pieces of memory outside the heap for what logs were appended last. Made when
 * they are first wanted, then kept; when all are in use the one that was begun first is taken from
 * its log. Any thread.
 */
public final class TailMemory {

    static final int PIECE_BYTES = 1 << 20;

    private int piecesMax;
    private final Deque<ByteBuffer> free = new ArrayDeque<>();
    private final Deque<KeptBytes> begun = new ArrayDeque<>();
    private int made;

    /** Nothing is made yet. */
    public TailMemory(long bytesMax) {
        this.piecesMax = (int) Math.min(Integer.MAX_VALUE, bytesMax / PIECE_BYTES);
    }

    /** An empty piece for what comes behind {@code tail}; null: all are being read. */
    synchronized @Nullable KeptBytes begin(LogTail tail) {
        if (free.isEmpty() && made < piecesMax) {
            make();
        }
        if (free.isEmpty() && !begun.isEmpty()) {
            begun.remove().release();
        }
        ByteBuffer bytes = free.poll();
        if (bytes == null) {
            return null;
        }
        KeptBytes piece = new KeptBytes(this, bytes, tail);
        begun.add(piece);
        return piece;
    }

    private void make() {
        try {
            free.add(ByteBuffer.allocateDirect(PIECE_BYTES));
            made++;
        } catch (OutOfMemoryError e) {
            piecesMax = made; // The JVM's bound for memory outside the heap.
        }
    }

    /** Its log has no use for it any more; those who read it go on. */
    synchronized void end(@Nullable KeptBytes piece) {
        if (piece != null && begun.remove(piece)) {
            piece.release();
        }
    }

    /** It is the next to be taken: the processor's caches may still have it. */
    synchronized void give(ByteBuffer bytes) {
        free.addFirst(bytes);
    }
}
