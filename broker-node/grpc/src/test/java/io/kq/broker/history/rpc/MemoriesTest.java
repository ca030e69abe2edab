package io.kq.broker.history.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.internal.v1.HistoryLine;
import io.kq.internal.v1.Measure;
import io.kq.internal.v1.ReadHistoryResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoriesTest {

    private static ReadHistoryResponse memory(long firstMs, Measure measure, Float... values) {
        return ReadHistoryResponse.newBuilder()
                .setStepMs(5_000)
                .setFirstMs(firstMs)
                .setSinceMs(firstMs)
                .addLines(
                        HistoryLine.newBuilder().setMeasure(measure).addAllValues(List.of(values)))
                .build();
    }

    @Test
    void oneThatWasStartedLaterIsFilledUpByTheOthers() {
        ReadHistoryResponse mine = memory(20_000, Measure.MEASURE_LAG, 4f, Float.NaN, 6f);
        ReadHistoryResponse older = memory(10_000, Measure.MEASURE_LAG, 2f, 3f, 40f, 5f);
        ReadHistoryResponse merged =
                Memories.merged(List.of(mine, ReadHistoryResponse.getDefaultInstance(), older));
        assertThat(merged.getFirstMs()).isEqualTo(10_000);
        assertThat(merged.getSinceMs()).isEqualTo(10_000);
        assertThat(merged.getLinesList()).hasSize(1);
        assertThat(merged.getLines(0).getValuesList()).containsExactly(2f, 3f, 4f, 5f, 6f);
    }

    @Test
    void linesThatOnlyOneHasAreKept() {
        ReadHistoryResponse merged =
                Memories.merged(
                        List.of(
                                memory(10_000, Measure.MEASURE_LAG, 1f),
                                memory(15_000, Measure.MEASURE_RECORDS_IN, 2f)));
        assertThat(merged.getLinesList())
                .anySatisfy(line -> assertThat(line.getValuesList()).containsExactly(1f, Float.NaN))
                .anySatisfy(
                        line -> assertThat(line.getValuesList()).containsExactly(Float.NaN, 2f));
    }

    @Test
    void nobodyRemembersAnything() {
        assertThat(Memories.merged(List.of()).getLinesList()).isEmpty();
    }
}
