package io.kq.broker.history.rpc;

import io.kq.internal.v1.HistoryLine;
import io.kq.internal.v1.ReadHistoryResponse;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Several nodes remember the same cluster, each since it was started: together they know most. */
final class Memories {

    private Memories() {}

    /** One answer of all; where several know, the first one counts. */
    static ReadHistoryResponse merged(List<ReadHistoryResponse> answers) {
        List<ReadHistoryResponse> known =
                answers.stream().filter(answer -> answer.getSinceMs() > 0).toList();
        if (known.size() < 2) {
            return known.isEmpty() ? ReadHistoryResponse.getDefaultInstance() : known.get(0);
        }
        long step = known.get(0).getStepMs();
        long first = known.stream().mapToLong(ReadHistoryResponse::getFirstMs).min().orElse(0);
        Map<HistoryLine, float[]> lines = new LinkedHashMap<>();
        int length = known.stream().mapToInt(answer -> end(answer, first)).max().orElse(0);
        for (ReadHistoryResponse answer : known) {
            int offset = (int) ((answer.getFirstMs() - first) / step);
            for (HistoryLine line : answer.getLinesList()) {
                HistoryLine name = line.toBuilder().clearValues().build();
                fill(lines.computeIfAbsent(name, n -> unknown(length)), offset, line);
            }
        }
        ReadHistoryResponse.Builder merged =
                known.get(0).toBuilder()
                        .clearLines()
                        .setFirstMs(first)
                        .setSinceMs(
                                known.stream()
                                        .mapToLong(ReadHistoryResponse::getSinceMs)
                                        .min()
                                        .orElse(0));
        lines.forEach((name, values) -> merged.addLines(withValues(name, values)));
        return merged.build();
    }

    /** Steps from {@code first} to the end of the answer's longest line. */
    private static int end(ReadHistoryResponse answer, long first) {
        int longest =
                answer.getLinesList().stream()
                        .mapToInt(HistoryLine::getValuesCount)
                        .max()
                        .orElse(0);
        return longest + (int) ((answer.getFirstMs() - first) / answer.getStepMs());
    }

    private static float[] unknown(int length) {
        float[] values = new float[length];
        Arrays.fill(values, Float.NaN);
        return values;
    }

    private static void fill(float[] values, int offset, HistoryLine line) {
        for (int i = 0; i < line.getValuesCount(); i++) {
            if (Float.isNaN(values[offset + i])) {
                values[offset + i] = line.getValues(i);
            }
        }
    }

    private static HistoryLine withValues(HistoryLine name, float[] values) {
        HistoryLine.Builder line = name.toBuilder();
        for (float value : values) {
            line.addValues(value);
        }
        return line.build();
    }
}
