package io.kq.broker.rpc.server;

import static io.kq.broker.rpc.server.IncomingMessages.STALL_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.rpc.server.IncomingMessages.Stream;
import io.kq.runtime.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Who gives way when incomplete gRPC messages fill their budget. */
class IncomingMessagesTest {

    private static final int MIB = 1 << 20;
    private static final int BYTES_MAX = 16 * MIB;

    private final ManualClock clock = new ManualClock();
    private final IncomingMessages budget = new IncomingMessages(BYTES_MAX, clock);
    private final List<String> closed = new ArrayList<>();

    private IncomingMessages.Connection connection(String name) {
        return () -> closed.add(name);
    }

    private Stream begun(IncomingMessages.Connection connection, int bytes) {
        Stream stream = budget.open(connection);
        assertThat(stream.tryGrow(bytes)).isTrue();
        return stream;
    }

    @Test
    void atTheLimitOnlySmallMessagesAndTheOldestGoOn() {
        Stream oldest = begun(connection("oldest"), BYTES_MAX);

        assertThat(budget.open(connection("large")).tryGrow(MIB)).isFalse();
        assertThat(budget.open(connection("small")).tryGrow(16 << 10)).isTrue();
        assertThat(oldest.tryGrow(2 * BYTES_MAX)).isTrue();

        oldest.release();
        assertThat(budget.usedBytes()).isZero();
        assertThat(closed).isEmpty();
    }

    @Test
    void theConnectionWithTheMostStalledBytesIsClosedEvenIfItTrickles() {
        Stream slow = begun(connection("slow"), 4 * MIB);
        IncomingMessages.Connection hoarder = connection("hoarder");
        List<Stream> hoarded = new ArrayList<>();
        for (int i = 0; i < 11; i++) {
            hoarded.add(begun(hoarder, MIB));
        }
        clock.advance(STALL_TIMEOUT);
        hoarded.forEach(stream -> assertThat(stream.tryGrow(MIB + 1000)).isTrue());

        begun(connection("fast"), 2 * MIB);

        assertThat(closed).containsExactly("hoarder");
        assertThat(budget.usedBytes()).isEqualTo(6 * MIB);
        assertThat(hoarded.get(0).tryGrow(2 * MIB)).isFalse();
        assertThat(slow.tryGrow(5 * MIB)).isTrue();
    }

    @Test
    void aSlowClientIsNotClosedForMemoryThatFastOnesHold() {
        begun(connection("slow"), MIB);
        clock.advance(STALL_TIMEOUT);
        begun(connection("fast"), 15 * MIB);

        assertThat(budget.open(connection("late")).tryGrow(MIB)).isFalse();
        assertThat(closed).isEmpty();
    }

    @Test
    void clientsThatRetryAllCompleteInBoundedMemory() {
        int messageBytes = 12 * MIB;
        SplittableRandom random = new SplittableRandom(1);
        List<Stream> streams = new ArrayList<>();
        List<Integer> sent = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            streams.add(budget.open(connection("client " + i)));
            sent.add(0);
        }

        for (int turn = 0; turn < 20_000 && !streams.isEmpty(); turn++) {
            int i = random.nextInt(streams.size());
            int bytes = sent.get(i) + MIB / 4;
            sent.set(i, streams.get(i).tryGrow(bytes) ? bytes : 0);
            assertThat(budget.usedBytes()).isLessThanOrEqualTo(BYTES_MAX + messageBytes);
            if (sent.get(i) == messageBytes) {
                streams.remove(i).release();
                sent.remove(/* index */ i);
            }
        }

        assertThat(streams).isEmpty();
        assertThat(budget.usedBytes()).isZero();
    }
}
