package io.kq.broker.request.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.TopicPartition;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.balance.BalanceStatus.Move;
import io.kq.protocol.balance.MoveReason;
import java.util.List;
import org.junit.jupiter.api.Test;

class BalanceAdminTest {

    private static Move move(String topic) {
        return new Move(
                new TopicPartition(topic, 0),
                List.of(0),
                List.of(1),
                MoveReason.BROKER_LOST,
                "",
                0,
                true);
    }

    @Test
    void statusNamesOnlyTopicsThatTheCallerMayDescribe() {
        BalanceStatus all =
                new BalanceStatus(
                        BalanceStatus.State.WAITING,
                        true,
                        "A reassignment of pay-2.roll-7 is in progress.",
                        new BalanceStatus.Progress(true, 0, 0, 2, 0, false),
                        List.of(move("orders"), move("pay-2.roll")),
                        List.of(),
                        List.of("Stalled: orders-0, pay-2.roll-0."));

        BalanceStatus shown = BalanceAdmin.showing(all, "orders"::equals);

        assertThat(shown.toString()).doesNotContain("pay", "roll");
        assertThat(shown.moves()).containsExactly(move("orders"));
        assertThat(shown.notes()).containsExactly("Stalled: orders-0, a partition.");
        assertThat(BalanceAdmin.showing(all, topic -> true)).isEqualTo(all);
    }
}
