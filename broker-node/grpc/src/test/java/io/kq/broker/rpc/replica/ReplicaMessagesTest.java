package io.kq.broker.rpc.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.kq.internal.v1.ReplicaData;
import io.kq.protocol.rpc.FrameBody;
import io.kq.protocol.rpc.OutgoingFrame;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pieces are known by their sizes in KiB. */
class ReplicaMessagesTest {

    private final List<List<Long>> sent = new ArrayList<>();
    private final List<Integer> closed = new ArrayList<>();
    private final ReplicaMessages messages = new ReplicaMessages(this::send);
    private boolean broken;

    @Test
    void smallPiecesWaitForOneFlush() {
        add(1, 2, 3);
        assertThat(sent).isEmpty();
        messages.flush();
        messages.flush();
        assertThat(sent).containsExactly(List.of(1L, 2L, 3L));
    }

    @Test
    void fullMessageGoesAtOnce() {
        add(250, 251, 252, 253);
        assertThat(sent).containsExactly(List.of(250L, 251L, 252L, 253L));
    }

    @Test
    void pieceThatWouldMakeMoreThanAMebibyteBeginsTheNextMessage() {
        add(800, 300, 1);
        messages.flush();
        assertThat(sent).containsExactly(List.of(800L), List.of(300L, 1L));
    }

    @Test
    void pieceOfMoreThanAMebibyteGoesAlone() {
        add(1, 3_000, 2);
        messages.flush();
        assertThat(sent).containsExactly(List.of(1L), List.of(3_000L), List.of(2L));
    }

    @Test
    void pieceIsClosedThoughTheMessageBeforeItCouldNotBeSent() {
        broken = true;
        assertThatIllegalStateException().isThrownBy(() -> add(800, 300));
        messages.discard();
        assertThat(closed).containsExactly(800, 300);
    }

    private void add(int... sizes) {
        for (int kib : sizes) {
            messages.add(
                    ReplicaData.newBuilder().setSubscriptionId(kib).build(),
                    new Piece(kib, closed));
        }
    }

    private void send(OutgoingFrame<ReplicaData> message) {
        try (message) {
            if (broken) {
                throw new IllegalStateException("call is closed");
            }
            sent.add(
                    message.parts().stream().map(part -> part.head().getSubscriptionId()).toList());
        }
    }

    private record Piece(int kib, List<Integer> closed) implements FrameBody {

        @Override
        public int sizeBytes() {
            return kib << 10;
        }

        @Override
        public void writeTo(OutputStream out, byte[] scratch) throws IOException {
            out.write(new byte[sizeBytes()]);
        }

        @Override
        public void close() {
            closed.add(kib);
        }
    }
}
