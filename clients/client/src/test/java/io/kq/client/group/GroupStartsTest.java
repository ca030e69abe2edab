package io.kq.client.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.fetch.OffsetLookup;
import io.kq.client.metadata.OffsetQuery;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GroupStartsTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final List<OffsetQuery> asked = new ArrayList<>();
    private final OffsetLookup unanswered =
            (queries, answers) -> {
                asked.addAll(queries);
                return new CompletableFuture<>();
            };
    private final GroupStarts starts = new GroupStarts(unanswered, new ManualClock(), () -> {});

    private static OffsetQuery earliest(TopicPartition partition) {
        return new OffsetQuery(partition, OffsetQuery.Kind.EARLIEST, 0);
    }

    private static OffsetQuery nobodySaysWhere(TopicPartition partition) {
        throw new RejectedException(ErrorCode.OFFSET_OUT_OF_RANGE, "no reset policy");
    }

    @Test
    void partitionWithoutBeginningIsRefusedEachTime() {
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> starts.ask(Set.of(ORDERS), GroupStartsTest::nobodySaysWhere))
                    .isInstanceOf(RejectedException.class);
        }
        assertThat(asked).isEmpty();
    }

    @Test
    void partitionIsAskedForOnceAtATime() {
        starts.ask(Set.of(ORDERS), GroupStartsTest::earliest);
        starts.ask(Set.of(ORDERS), GroupStartsTest::earliest);
        assertThat(asked).containsExactly(earliest(ORDERS));
    }

    @Test
    void whatIsAnothersIsForgotten() {
        starts.told(ORDERS, 7);
        starts.retain(Set.of(ORDERS));
        assertThat(starts.offset(ORDERS)).contains(GroupOffset.of(7));
        starts.retain(Set.of());
        assertThat(starts.offset(ORDERS)).isEmpty();
    }
}
