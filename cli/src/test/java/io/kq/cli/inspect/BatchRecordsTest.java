package io.kq.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchRecordsTest {

    @Test
    void aTimeOnAWholeSecondIsAsWideAsAnyOther() {
        assertThat(BatchRecords.time(1_000)).isEqualTo("1970-01-01T00:00:01.000Z");
        assertThat(BatchRecords.time(1_001)).isEqualTo("1970-01-01T00:00:01.001Z");
    }
}
