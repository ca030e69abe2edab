package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How requests share the entries of a log that takes time to commit each. */
class GroupCommitTest {

    private static final Duration STEP = Duration.ofNanos(100_000);
    private static final Duration COMMIT = Duration.ofMillis(4);

    private final SimulatedShard shard = new SimulatedShard();
    private int answered;

    GroupCommitTest() {
        // The first tick of a term may queue an operation of its own.
        shard.pass(Duration.ofMillis(200));
        shard.commitTime = COMMIT;
    }

    private CompletableFuture<Boolean> request() {
        return shard.coordinator.submit(ShardOperation.read(image -> true));
    }

    private void requestInALoop(Duration turnaround) {
        var _ =
                request()
                        .thenRun(() -> {
                            answered++;
                            shard.loop.schedule(turnaround, () -> requestInALoop(turnaround));
                        });
    }

    private void pass(Duration time) {
        shard.loop.runDue();
        for (long steps = time.dividedBy(STEP); steps > 0; steps--) {
            shard.clock.advance(STEP);
            shard.loop.runDue();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void clientsThatCommitInALoopComeToShareEveryEntry(long seed) {
        Random random = new Random(seed);
        int clients = 2 + random.nextInt(20);
        for (int i = 0; i < clients; i++) {
            requestInALoop(STEP.multipliedBy(1 + random.nextInt(10)));
            pass(STEP.multipliedBy(random.nextInt(50)));
        }
        pass(COMMIT.multipliedBy(10));
        answered = 0;
        shard.entries = 0;

        pass(Duration.ofMillis(500));

        assertThat(answered).isEqualTo(clients * shard.entries);
        assertThat(shard.entries)
                .as("an entry leaves once all are back")
                .isGreaterThanOrEqualTo(100);
    }

    @Test
    void aLoneClientNeverWaits() {
        requestInALoop(STEP);

        pass(COMMIT.plus(STEP).multipliedBy(100));

        assertThat(answered).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 200})
    void aClientThatDoesNotReturnCostsHalfAnEntryAndAtMostTenMilliseconds(int commitMillis) {
        shard.commitTime = Duration.ofMillis(commitMillis);
        CompletableFuture<Boolean> first = request();
        shard.loop.runDue();
        CompletableFuture<Boolean> second = request();

        pass(Duration.ofMillis(2L * commitMillis + Math.min(10, commitMillis / 2)));

        assertThat(first).isCompleted();
        assertThat(second).isCompleted();
    }
}
