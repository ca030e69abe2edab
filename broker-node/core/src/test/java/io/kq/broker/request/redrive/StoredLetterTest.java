package io.kq.broker.request.redrive;

import static io.kq.protocol.DeadLetterHeaders.COPY;
import static io.kq.protocol.DeadLetterHeaders.GROUP;
import static io.kq.protocol.DeadLetterHeaders.OFFSET;
import static io.kq.protocol.DeadLetterHeaders.PARTITION;
import static io.kq.protocol.DeadLetterHeaders.TOPIC;
import static io.kq.protocol.DeadLetterHeaders.TOPIC_ID;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.record.BatchRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredLetterTest {

    private static final BatchRecord EMPTY = new BatchRecord(0, 0, null, null, List.of());

    static BatchRecord with(BatchRecord record, String... headers) {
        List<BatchRecord.Header> all = new ArrayList<>(record.headers());
        for (int i = 0; i < headers.length; i += 2) {
            all.add(new BatchRecord.Header(headers[i], headers[i + 1].getBytes(UTF_8)));
        }
        return new BatchRecord(record.offset(), 0, record.key(), record.value(), all);
    }

    private static BatchRecord letter(BatchRecord record, String group, String partition) {
        return with(record, TOPIC, "jobs", PARTITION, partition, OFFSET, "7", GROUP, group);
    }

    @Test
    void copyOfARecordWithoutKeyAndValueIsToldFromNoCopy() {
        BatchRecord bare = letter(EMPTY, "workers", "0");
        assertThat(StoredLetter.parse(bare).orElseThrow().copy()).isEmpty();
        assertThat(StoredLetter.parse(with(bare, COPY, "true")).orElseThrow().copy())
                .contains(EMPTY);
    }

    @Test
    void deadLetterOfADeadLetterKeepsTheHeadersOfTheFirst() {
        BatchRecord first = with(letter(with(EMPTY, "trace", "1"), "workers", "0"), COPY, "true");
        StoredLetter second =
                StoredLetter.parse(with(letter(first, "auditors", "3"), COPY, "true"))
                        .orElseThrow();
        assertThat(second.groupId()).isEqualTo("auditors");
        assertThat(second.source().partition()).isEqualTo(3);
        assertThat(second.copy()).contains(first);
    }

    @Test
    void recordWithMissingOrMalformedHeadersIsNoDeadLetter() {
        assertThat(StoredLetter.parse(with(EMPTY, GROUP, "workers"))).isEmpty();
        for (String partition : new String[] {"", "-1", "x", "99999999999"}) {
            assertThat(StoredLetter.parse(letter(EMPTY, "workers", partition))).isEmpty();
        }
        assertThat(StoredLetter.parse(with(letter(EMPTY, "workers", "0"), TOPIC_ID, "x")))
                .isEmpty();
    }
}
