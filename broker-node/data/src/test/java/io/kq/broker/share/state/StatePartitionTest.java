package io.kq.broker.share.state;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.StoreBudget;
import io.kq.broker.partition.core.share.StateOwner;
import io.kq.broker.share.codec.StoredState;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.CompressionCodec;
import io.kq.protocol.record.RecordBatchBuilder;
import io.kq.protocol.record.RecordReader;
import io.kq.runtime.ManualClock;
import io.kq.runtime.heap.StoreHeap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StatePartitionTest implements StatePartition.Log {

    private static final ShareKey KEY = key("a:b");

    private final ManualClock clock = new ManualClock();
    private final StoreBudget memory =
            new StoreBudget(Store.SHARE_STATES, 8 << 20, StoreHeap.UNLIMITED, clock);
    private final List<List<BatchRecord>> batches = new ArrayList<>();
    private CompletableFuture<Void> commit = completedFuture(null);
    private StatePartition partition = load();
    private final ShareStates states = new StateLane(commands -> partition.apply(commands));

    private static ShareKey key(String group) {
        return new ShareKey(group, new TopicIdPartition(new UUID(1, 2), 3));
    }

    private StatePartition load() {
        return new StatePartition(this, KEY.partition().topicId()::equals, memory, clock);
    }

    @Override
    public void replay(BiConsumer<byte[], byte @Nullable []> target) {
        batches.forEach(batch ->
                batch.forEach(one -> target.accept(requireNonNull(one.key()), one.value())));
    }

    @Override
    public CompletableFuture<Void> append(RecordBatchBuilder records) {
        batches.add(RecordReader.readAll(records.build(CompressionCodec.NONE), 4 << 20));
        return commit;
    }

    private StoredState claim(long stateEpoch, int leaderEpoch) {
        return states.apply(StateCommand.claim(KEY, stateEpoch, leaderEpoch)).join();
    }

    private void assertFails(StateCommand command, ErrorCode code) {
        int before = batches.size();
        assertThatThrownBy(() -> states.apply(command).join())
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.code()).isEqualTo(code));
        assertThat(batches).hasSize(before);
    }

    @Test
    void aClaimFencesEarlierOwnersAlsoAfterAReload() {
        StateOwner first = claim(5, 1).owner();
        states.apply(StateCommand.write(KEY, first.at(2), new byte[] {7})).join();
        assertFails(
                StateCommand.write(KEY, first.at(1), new byte[] {6}), ErrorCode.FENCED_STATE_EPOCH);
        assertThat(claim(5, 2).snapshot()).containsExactly(7);
        partition.close();
        partition = load();
        assertFails(
                StateCommand.write(KEY, first.at(3), new byte[] {8}), ErrorCode.FENCED_STATE_EPOCH);
        assertFails(StateCommand.claim(KEY, 5, 1), ErrorCode.FENCED_STATE_EPOCH);
        assertFails(StateCommand.claim(KEY, 4, 9), ErrorCode.FENCED_STATE_EPOCH);
        assertThat(claim(6, 2).isStarted()).isFalse();
    }

    @Test
    void aBaseFollowsTheSnapshotUntilTheNextOwnerWrites() {
        StateOwner first = claim(5, 1).owner();
        Map<Integer, byte[]> base = Map.of(StoredState.BASE_PAGE, new byte[] {9});
        states.apply(StateCommand.write(KEY, first.at(1), new byte[] {1}, base)).join();
        states.apply(StateCommand.write(KEY, first.at(2), new byte[] {2})).join();
        partition.close();
        partition = load();
        StoredState second = claim(5, 2);
        assertThat(second.snapshot()).containsExactly(2, 9);
        states.apply(StateCommand.write(KEY, second.owner().at(1), new byte[] {3})).join();
        assertThat(claim(5, 3).snapshot()).containsExactly(3);
    }

    @Test
    void aDeletionWritesATombstoneButSparesALaterStateEpoch() {
        StateOwner old = claim(5, 1).owner();
        StateOwner current = claim(6, 1).owner();
        states.apply(StateCommand.delete(KEY, old)).join();
        assertThat(partition.states().join()).containsOnlyKeys(KEY);
        states.apply(StateCommand.delete(KEY, current)).join();
        assertThat(batches.get(batches.size() - 1).get(0).value()).isNull();
        assertThat(memory.usage().used()).isZero();
        assertThat(load().states().join()).isEmpty();
        assertFails(
                StateCommand.write(KEY, current.at(1), new byte[] {1}),
                ErrorCode.FENCED_STATE_EPOCH);
    }

    @Test
    void commandsThatArriveDuringAWriteShareTheNextBatch() {
        commit = new CompletableFuture<>();
        List<CompletableFuture<StoredState>> claims =
                IntStream.range(0, 50)
                        .mapToObj(i -> states.apply(StateCommand.claim(key("g" + i), 1, 1)))
                        .toList();
        assertThat(claims).noneMatch(CompletableFuture::isDone);
        commit.complete(null);
        assertThat(claims).allMatch(CompletableFuture::isDone);
        assertThat(batches).extracting(List::size).containsExactly(1, 49);
    }

    @Test
    void largeResultsAreSpreadOverSeveralCalls() {
        byte[] large = new byte[600 << 10];
        states.apply(StateCommand.write(KEY, claim(1, 1).owner().at(1), large)).join();
        List<StateCommand> reads = Collections.nCopies(5, StateCommand.read(KEY));
        assertThat(partition.apply(reads).join()).hasSize(2);
        commit = new CompletableFuture<>();
        var _ = states.apply(StateCommand.claim(key("other"), 1, 1));
        List<CompletableFuture<StoredState>> results = reads.stream().map(states::apply).toList();
        commit.complete(null);
        assertThat(results)
                .allMatch(result ->
                        result.getNow(StoredState.NONE).snapshot().length == large.length);
    }

    @Test
    void aFullStoreAndAnUnknownTopicRejectOnlyNewStates() {
        claim(1, 1);
        assertFails(
                StateCommand.claim(
                        new ShareKey("g", new TopicIdPartition(new UUID(9, 9), 0)), 1, 1),
                ErrorCode.NOT_READY);
        memory.add(memory.room());
        assertFails(StateCommand.claim(key("new"), 1, 1), ErrorCode.LIMIT_EXCEEDED);
        assertThat(claim(1, 2).owner().leaderEpoch()).isEqualTo(2);
    }
}
