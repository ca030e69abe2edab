package io.kq.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.log.layout.UnconfirmedStart;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnconfirmedStartTest {

    /** Manifest 4 ends at offset 10, and the log at 20, in leader epoch 2. */
    private static final UnconfirmedStart START = new UnconfirmedStart(-7, 4, 10, 20, 2);

    @Test
    void aSecondRestartInTheSameOutageKeepsTheFirstStart(@TempDir Path directory) {
        UnconfirmedStart second = new UnconfirmedStart(-7, 4, 10, 30, 3);
        UnconfirmedStart afterAnUpload = new UnconfirmedStart(-7, 5, 30, 30, 3);
        try (TestStore test = new TestStore(directory)) {
            assertThat(test.open().tiering().saveUnconfirmedStart(START)).isEqualTo(START);
        }
        try (TestStore restarted = new TestStore(directory)) {
            LogTiering log = restarted.open().tiering();

            assertThat(log.saveUnconfirmedStart(second)).isEqualTo(START);
            log.deleteUnconfirmedStart();
            assertThat(log.saveUnconfirmedStart(second)).isEqualTo(second);
            assertThat(log.saveUnconfirmedStart(afterAnUpload)).isEqualTo(afterAnUpload);
        }
    }

    @Test
    void aTailThatWasReplacedCountsAsNewRecords() {
        assertThat(START.isFollowedBy(20, 2)).as("unchanged").isFalse();
        assertThat(START.isFollowedBy(10, 3)).as("only known uploads").isFalse();
        assertThat(START.isFollowedBy(21, 3)).isTrue();
        assertThat(START.isFollowedBy(20, 3)).isTrue();
        assertThat(START.isFollowedBy(15, 3)).isTrue();
    }

    @Test
    void theLeftoverOfTheLogsOwnUploadIsCovered() {
        assertThat(START.covers(20, 2)).isTrue();
        assertThat(START.covers(10, -1)).as("a manifest without new records").isTrue();
        assertThat(START.covers(21, 2)).isFalse();
        assertThat(START.covers(15, 3)).as("another leader has replaced the tail").isFalse();
    }
}
