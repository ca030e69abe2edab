package io.kq.broker.request.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpochQuorumTest {

    private static CompletableFuture<Integer> report(String text) {
        return switch (text) {
            case "frozen" -> new CompletableFuture<>();
            case "down" -> CompletableFuture.failedFuture(new IllegalStateException());
            default -> CompletableFuture.completedFuture(Integer.parseInt(text));
        };
    }

    @ParameterizedTest
    @CsvSource({
        "5, confirmed",
        "5 frozen 5, confirmed",
        "down 5 5, confirmed",
        "4 5 5, confirmed",
        "5 frozen frozen, waiting",
        "5 4 frozen, waiting",
        "5 5 frozen frozen, waiting",
        "5 6 frozen, rejected",
        "5 4 down, rejected",
        "5 down down, rejected",
    })
    void epochFiveNeedsAMajority(String reports, String outcome) {
        CompletableFuture<Void> confirmed =
                EpochQuorum.confirm(
                        5, Stream.of(reports.split(" ", -1)).map(EpochQuorumTest::report).toList());
        assertThat(
                        confirmed
                                .handle((done, failure) ->
                                        failure == null ? "confirmed" : "rejected")
                                .getNow("waiting"))
                .isEqualTo(outcome);
    }

    @Test
    void nothingIsConfirmedWithoutVoters() {
        assertThat(EpochQuorum.confirm(5, List.of())).isCompletedExceptionally();
    }
}
