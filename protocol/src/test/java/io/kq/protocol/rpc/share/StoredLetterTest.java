package io.kq.protocol.rpc.share;

import static io.kq.protocol.DeadLetterHeaders.COPY;
import static io.kq.protocol.DeadLetterHeaders.GROUP;
import static io.kq.protocol.DeadLetterHeaders.OFFSET;
import static io.kq.protocol.DeadLetterHeaders.PARTITION;
import static io.kq.protocol.DeadLetterHeaders.TOPIC;
import static io.kq.protocol.DeadLetterHeaders.TOPIC_ID;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kq.v1.Record;
import org.junit.jupiter.api.Test;

class StoredLetterTest {

    private static final Record EMPTY = Record.getDefaultInstance();

    private static Record with(Record record, String... headers) {
        Record.Builder builder = record.toBuilder();
        for (int i = 0; i < headers.length; i += 2) {
            builder.addHeadersBuilder()
                    .setKey(headers[i])
                    .setValue(ByteString.copyFromUtf8(headers[i + 1]));
        }
        return builder.build();
    }

    private static Record letter(Record record, String group, String partition) {
        return with(record, TOPIC, "jobs", PARTITION, partition, OFFSET, "7", GROUP, group);
    }

    @Test
    void copyOfARecordWithoutKeyAndValueIsToldFromNoCopy() {
        Record bare = letter(EMPTY, "workers", "0");
        assertThat(StoredLetter.parse(bare).orElseThrow().copy()).isEmpty();
        assertThat(StoredLetter.parse(with(bare, COPY, "true")).orElseThrow().copy())
                .contains(EMPTY);
    }

    @Test
    void deadLetterOfADeadLetterKeepsTheHeadersOfTheFirst() {
        Record first = with(letter(with(EMPTY, "trace", "1"), "workers", "0"), COPY, "true");
        StoredLetter second =
                StoredLetter.parse(with(letter(first, "auditors", "3"), COPY, "true"))
                        .orElseThrow();
        assertThat(second.group()).isEqualTo("auditors");
        assertThat(second.source().partition().partition()).isEqualTo(3);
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
