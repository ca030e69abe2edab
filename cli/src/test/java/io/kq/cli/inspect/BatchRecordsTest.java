package io.kq.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.inspection.BatchOnDisk;
import io.kq.protocol.record.BatchBytes;
import io.kq.protocol.record.BatchRecord;
import io.kq.protocol.record.TransactionMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BatchRecordsTest {

    @Test
    void aTimeOnAWholeSecondIsAsWideAsAnyOther() {
        assertThat(BatchRecords.time(1_000)).isEqualTo("1970-01-01T00:00:01.000Z");
        assertThat(BatchRecords.time(1_001)).isEqualTo("1970-01-01T00:00:01.001Z");
    }

    @Test
    void headersCannotSteerTheTerminal() {
        var header = new BatchRecord.Header("a\u001b[2J\n\u009b", "b\r\n".getBytes(UTF_8));

        assertThat(TextInspection.headers(new BatchRecord(0, 0, null, null, List.of(header))))
                .isEqualTo("  header a\\u001b[2J\\n\\u009b=\"b\\r\\n\"");
    }

    @Test
    void aMarkerShowsItsOutcomeAndNoSequence(@TempDir Path directory) throws IOException {
        BatchBytes bytes = new TransactionMarker(7, (short) 3, false, 41).toBatch(1_000);
        Path file = Files.write(directory.resolve("segment"), bytes.toContiguous().array());
        BatchOnDisk batch = new BatchOnDisk(file, 0, bytes.header(), true);

        assertThat(BatchRecords.marker(batch).map(BatchRecords::outcome)).hasValue("abort");
        assertThat(BatchRecords.producer(bytes.header())).isEqualTo("7/3");
    }
}
