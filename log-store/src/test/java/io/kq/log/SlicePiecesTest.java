package io.kq.log;

import static io.kq.log.Batches.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.slice.LogSlice;
import io.kq.log.slice.SlicePieces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was read at once and is sent in pieces. */
class SlicePiecesTest {

    @TempDir private Path directory;

    private TestStore test;
    private PartitionLog log;

    @BeforeEach
    void write() {
        test = new TestStore(directory);
        log = test.open();
        for (int i = 0; i < 10; i++) {
            log.append(Batches.of("a" + i, "b" + i), 3, NOW);
        }
    }

    @AfterEach
    void close() {
        test.close();
    }

    private LogSlice all(boolean verified) throws IOException {
        LogSlice slice = log.read(0, 20, 1 << 20);
        if (verified) {
            slice.verify(); // is in memory from now on
        }
        return slice;
    }

    @Test
    void piecesHaveAllBatchesInOrderWithTheirNextOffsets() throws IOException {
        List<ByteBuffer> whole = Batches.batches(all(false));
        int batchBytes = whole.get(0).remaining();
        for (boolean verified : new boolean[] {false, true}) {
            try (SlicePieces pieces = new SlicePieces(all(verified))) {
                List<ByteBuffer> found = new ArrayList<>();
                for (long offset = 0; pieces.hasNext(); ) {
                    LogSlice piece = pieces.next(3 * batchBytes + 1);
                    assertThat(piece.baseOffset()).isEqualTo(offset);
                    assertThat(piece.nextOffset()).isEqualTo(Math.min(offset + 6, 20));
                    offset = piece.nextOffset();
                    assertThat(piece.sizeBytes()).isLessThanOrEqualTo(3 * batchBytes);
                    found.addAll(Batches.batches(piece));
                }
                assertThat(found).isEqualTo(whole);
            }
        }
    }

    @Test
    void pieceHasAtLeastOneBatch() throws IOException {
        try (SlicePieces pieces = new SlicePieces(all(true));
                LogSlice first = pieces.next(1)) {
            assertThat(first.nextOffset()).isEqualTo(2);
            ByteBuffer header = ByteBuffer.allocate(8);
            first.read(0, header);
            assertThat(header.getLong(0)).isZero();
            assertThatThrownBy(() -> first.read(first.sizeBytes() - 7, header.clear()))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** A piece is sent long after the next ones were taken, and by another thread. */
    @Test
    void openPieceStaysReadable() throws IOException {
        LogSlice whole = all(true);
        SlicePieces pieces = new SlicePieces(whole);
        LogSlice first = pieces.next(1);
        LogSlice second = pieces.next(1);
        pieces.close();
        pieces.close();
        first.close();
        first.close();
        assertThat(Batches.batches(second)).hasSize(1);
        assertThatThrownBy(() -> whole.read(0, ByteBuffer.allocate(1)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("closed");
    }
}
