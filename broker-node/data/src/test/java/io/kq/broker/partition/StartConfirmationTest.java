package io.kq.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.broker.partition.follower.ReplicaIo;
import io.kq.log.LogTiering;
import io.kq.log.PartitionLog;
import io.kq.log.producer.ProducerSnapshot;
import io.kq.metadata.image.ImageRecords;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MetadataRecord;
import io.kq.metadata.record.MetadataRecord.ClusterCreated;
import io.kq.metadata.record.MetadataRecord.TierChanged;
import io.kq.metadata.record.MetadataRecord.TopicCreated;
import io.kq.metadata.record.PartitionState;
import io.kq.metadata.record.TierFact;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.tier.TierPointer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A replica with uploads starts on a full disk, before the object store has responded. */
class StartConfirmationTest {
    private static final TopicPartition NAME = new TopicPartition("t", 0);
    private static final TopicIdPartition ID = new TopicIdPartition(new UUID(1, 1), 0);

    private final PartitionTier tier =
            new PartitionTier(
                    ID,
                    StartConfirmationTest::image,
                    TierLinks.NONE,
                    Runnable::run,
                    Optional::empty,
                    () -> LogHolds.NONE);
    private final StartConfirmation start = new StartConfirmation(NAME, tier);
    private final WriteBlock block = new WriteBlock(tier, start::isUnrecorded);
    private final ReplicaIo io = new InlineIo();
    private boolean diskIsFull = true;

    private final LogTiering tiering =
            stub(
                    LogTiering.class,
                    (proxy, method, arguments) -> {
                        if (diskIsFull) {
                            throw new RejectedException(ErrorCode.DISK_FULL, "no space");
                        }
                        return arguments[0];
                    });

    private final PartitionLog log =
            stub(
                    PartitionLog.class,
                    (proxy, method, arguments) ->
                            switch (method.getName()) {
                                case "tiering" -> tiering;
                                case "logEndOffset" -> 0L;
                                case "lastLeaderEpoch" -> -1;
                                default -> throw new AssertionError(method);
                            });

    private static final class InlineIo implements ReplicaIo {
        @Override
        public void run(Runnable work) {
            work.run();
        }

        @Override
        public PartitionLog restart(long startOffset, Optional<ProducerSnapshot> producers) {
            throw new AssertionError("no log is replaced");
        }
    }

    @BeforeEach
    void takesARoleButNoWrites() {
        assertThat(start.tryRecord(log, io)).isTrue();
        start.tick(log, io);
        assertThatThrownBy(() -> block.check(NAME)).hasMessageContaining("unconfirmed-start");
    }

    @Test
    void writesResumeOnceTheFileIsSaved() {
        diskIsFull = false;
        assertThatThrownBy(() -> block.check(NAME)).isInstanceOf(RejectedException.class);

        start.tick(log, io);

        assertThatCode(() -> block.check(NAME)).doesNotThrowAnyException();
    }

    @Test
    void writesResumeOnceTheStoreHasNothingLater() {
        start.confirm();

        assertThatCode(() -> block.check(NAME)).doesNotThrowAnyException();
    }

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static MetadataImage image() {
        PartitionState state = new PartitionState(List.of(0), List.of(0), List.of(), 0, 0, 0);
        List<MetadataRecord> records =
                List.of(
                        new ClusterCreated("c", 1, 1, 0),
                        new TopicCreated(
                                ID.topicId(),
                                "t",
                                List.of(state),
                                Map.of("remote.storage.enable", "true"),
                                false,
                                1),
                        new TierChanged(new TierFact.Pointer(ID, TierPointer.initial(1, 0))));
        return ImageRecords.restore(records, 1, 1);
    }
}
