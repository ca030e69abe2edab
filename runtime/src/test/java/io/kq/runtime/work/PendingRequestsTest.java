package io.kq.runtime.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PendingRequestsTest {

    private final ManualClock clock = new ManualClock();
    private final PendingRequests requests = new PendingRequests(clock);
    private final PendingRequests.Source stream = requests.open();

    /** The seconds since the start at which something was overdue. */
    private final List<Integer> overdueAt = new ArrayList<>();

    private int second;

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
            second++;
            if (requests.oldest().filter(WorkAge::isOverdue).isPresent()) {
                overdueAt.add(second);
            }
        }
    }

    private void request(int seconds, boolean fails) {
        Object request = new Object();
        stream.begin(request, "Produce");
        pass(seconds);
        stream.finish(request, fails);
    }

    private static List<Integer> seconds(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    @Test
    void aRequestIsOverdueUntilItSucceeds() {
        request(17, false);
        pass(20);

        assertThat(overdueAt).isEqualTo(seconds(15, 17));
    }

    @Test
    void retriesAfterTimeoutsAreOverdueWithoutAGap() {
        for (int attempt = 0; attempt < 4; attempt++) {
            request(10, true);
        }
        request(0, false);
        pass(20);

        assertThat(overdueAt).isEqualTo(seconds(15, 48));
    }

    @Test
    void retriesOnNewConnectionsCountToo() {
        for (int attempt = 0; attempt < 2; attempt++) {
            try (PendingRequests.Source connection = requests.open()) {
                connection.begin("request", "Produce");
                pass(8);
            }
            pass(1);
        }

        assertThat(overdueAt).isEqualTo(seconds(15, 18));
    }

    @Test
    void slowSuccessesAndShortTimeoutsAreNoStall() {
        for (int i = 0; i < 5; i++) {
            request(10, false);
        }
        for (int i = 0; i < 20; i++) {
            request(2, true);
        }

        assertThat(overdueAt).isEmpty();
    }

    @Test
    void oneTimeoutAmongNormalRequestsIsNoStall() {
        request(14, true);
        request(2, false);
        request(2, false);
        request(14, true);
        pass(20);

        assertThat(overdueAt).isEmpty();
    }
}
