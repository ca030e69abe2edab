package io.kq.broker.history.rpc;

import io.kq.broker.history.ClusterHistory;
import io.kq.broker.history.ClusterHistory.Excerpt;
import io.kq.broker.history.LineName;
import io.kq.broker.history.Span;
import io.kq.internal.v1.HistoryLine;
import io.kq.internal.v1.Measure;
import io.kq.internal.v1.ReadHistoryRequest;
import io.kq.internal.v1.ReadHistoryResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What is asked of a memory, and what it says, as messages. */
final class HistoryCodec {

    private HistoryCodec() {}

    /** What this memory has of it. */
    static ReadHistoryResponse answer(ClusterHistory history, ReadHistoryRequest request) {
        Span span = request.getDay() ? Span.DAY : Span.HOUR;
        String name = request.getName();
        long after = request.getAfterMs();
        return toProto(
                switch (request.getScope()) {
                    case HISTORY_SCOPE_CLUSTER -> history.cluster(span, after);
                    case HISTORY_SCOPE_TOPIC -> history.topic(name, span, after);
                    case HISTORY_SCOPE_GROUP -> history.group(name, span, after);
                    case HISTORY_SCOPE_TOPICS_NOW ->
                            only(request.getNamesList(), history.topicsNow());
                    case HISTORY_SCOPE_GROUPS_NOW ->
                            only(
                                    request.getNamesList(),
                                    request.getByTopic()
                                            ? history.groupTopicsNow()
                                            : history.groupsNow());
                    case HISTORY_SCOPE_UNSPECIFIED, UNRECOGNIZED -> Excerpt.NOTHING;
                });
    }

    /** The lines of these topics or groups; all if none is named. */
    private static Excerpt only(List<String> names, Excerpt all) {
        if (names.isEmpty()) {
            return all;
        }
        Set<String> wanted = Set.copyOf(names);
        Map<LineName, float[]> lines = new HashMap<>(all.lines());
        lines.keySet()
                .removeIf(line ->
                        !wanted.contains(line.group().isEmpty() ? line.topic() : line.group()));
        return new Excerpt(all.stepMillis(), all.firstMillis(), all.sinceMillis(), lines);
    }

    private static ReadHistoryResponse toProto(Excerpt excerpt) {
        ReadHistoryResponse.Builder response =
                ReadHistoryResponse.newBuilder()
                        .setStepMs(excerpt.stepMillis())
                        .setFirstMs(excerpt.firstMillis())
                        .setSinceMs(excerpt.sinceMillis());
        excerpt.lines().forEach((name, values) -> response.addLines(line(name, values)));
        return response.build();
    }

    private static HistoryLine line(LineName name, float[] values) {
        HistoryLine.Builder line =
                HistoryLine.newBuilder()
                        .setMeasure(measure(name.measure()))
                        .setGroup(name.group())
                        .setTopic(name.topic())
                        .setPartition(name.partition());
        for (float value : values) {
            line.addValues(value);
        }
        return line.build();
    }

    private static Measure measure(LineName.Measure measure) {
        return switch (measure) {
            case RECORDS_IN -> Measure.MEASURE_RECORDS_IN;
            case BYTES_IN -> Measure.MEASURE_BYTES_IN;
            case RECORDS_OUT -> Measure.MEASURE_RECORDS_OUT;
            case BYTES_OUT -> Measure.MEASURE_BYTES_OUT;
            case LAG -> Measure.MEASURE_LAG;
            case SIZE -> Measure.MEASURE_SIZE;
        };
    }
}
