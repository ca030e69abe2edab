package io.kq.system.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.system.history.TransactionEvent.Cleanup;
import io.kq.system.history.TransactionEvent.Result;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionEventTextTest {

    @Test
    void everyKindIsReadAsItWasWritten() {
        List<TransactionEvent> events =
                List.of(
                        new TransactionEvent.Declared(1, 2, "input-0", Cleanup.COMPACT),
                        new TransactionEvent.Initializing(1, 2, "writer"),
                        new TransactionEvent.Initialized(1, 2),
                        new TransactionEvent.Begun(1, 2, 3),
                        new TransactionEvent.Writing(1, 2, (1L << 60) + 1, 4, 5, -1),
                        new TransactionEvent.Stored(1, 2, 3),
                        new TransactionEvent.Rejected(1, 2),
                        new TransactionEvent.SendingOffset(1, 2, 3, 4),
                        new TransactionEvent.OffsetsAccepted(1, 2),
                        new TransactionEvent.Ending(1, 2, true),
                        new TransactionEvent.Ended(1, 2, false, Result.UNKNOWN),
                        new TransactionEvent.Read(1, "tail", true, 2, 3, 4, WrittenValue.CORRUPT),
                        new TransactionEvent.Scanned(1, "scan", 2, 3, 4, 5),
                        new TransactionEvent.FinalOffset(1, 2, -1),
                        new TransactionEvent.ClientError(1, "writer", "X", "two\n\"lines\""));
        assertThat(events).hasSameSizeAs(TransactionEvent.class.getPermittedSubclasses());
        for (Event event : events) {
            StringBuilder line = new StringBuilder();
            EventText.write(event, line);
            assertThat(line).hasLineCount(1);
            assertThat(EventText.read(line.toString())).isEqualTo(event);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"t\":1,\"e\":\"Stored\",\"value\":2}",
                "{\"t\":1,\"e\":\"Stored\",\"value\":2,\"offset\":\"x\"}",
                "{\"t\":1,\"e\":\"Ended\",\"transaction\":2,\"commit\":true,\"result\":\"MAYBE\"}",
                "{\"t\":1,\"e\":\"Unheard\"}"
            })
    void anIncompleteOrInvalidLineIsRejected(String line) {
        assertThatThrownBy(() -> EventText.read(line)).isInstanceOf(IllegalArgumentException.class);
    }
}
