package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import io.kq.broker.console.rpc.RecordSearch.Place;
import io.kq.broker.console.rpc.Route.Reply;
import io.kq.internal.v1.PartitionPage;
import io.kq.internal.v1.RecordPage;
import io.kq.v1.IsolationLevel;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.Record;
import io.kq.v1.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records that are looked at. One parameter says from where: {@code offset}, {@code since}
 * (milliseconds), {@code from=earliest}, or what a former answer ended with, as {@code
 * partition:offset} pairs: {@code at} for later ones, {@code before} for earlier ones. Without any:
 * the newest ones. With {@code isolation=read_committed}, records of open and aborted transactions
 * are left out.
 */
final class RecordRoutes {

    private static final int LIMIT = 50;
    private static final int LIMIT_MAX = 500;

    private RecordRoutes() {}

    static List<Route> all() {
        return List.of(
                get("topics/*/records", RecordRoutes::read),
                post("topics/*/records", new RecordWriter()::write));
    }

    private static Reply read(ApiCall call, OwnNode node) {
        String topic = call.path().get(1);
        int limit = (int) Math.min(LIMIT_MAX, Math.max(1, call.number("limit").orElse(LIMIT)));
        List<Place> places = places(call, node, topic);
        RecordSearch search = new RecordSearch(node, topic, isolation(call), filter(call));
        if (isForwards(call)) {
            search.forwards(places, Math.max(1, limit / Math.max(1, places.size())));
        } else {
            search.backwards(places, limit);
        }
        RecordPage.Builder page = RecordPage.newBuilder();
        places.forEach(place -> page.addPartitions(page(place)));
        page.getPartitionsBuilderList().forEach(new RecordDecoder(node)::addTo);
        String ends =
                places.stream()
                        .map(place -> place.partition + ":" + place.next)
                        .collect(Collectors.joining(","));
        return new Reply(page.build(), Map.of("at", ends));
    }

    private static IsolationLevel isolation(ApiCall call) {
        return switch (call.parameter("isolation", "")) {
            case "", "read_uncommitted" -> IsolationLevel.ISOLATION_LEVEL_UNSPECIFIED;
            case "read_committed" -> IsolationLevel.ISOLATION_LEVEL_READ_COMMITTED;
            default ->
                    throw ApiCall.invalid("isolation must be read_committed or read_uncommitted");
        };
    }

    private static boolean isForwards(ApiCall call) {
        return List.of("at", "offset", "since", "from").stream()
                .anyMatch(name -> !call.parameter(name, "").isEmpty());
    }

    private static PartitionPage page(Place place) {
        PartitionPage.Builder page =
                PartitionPage.newBuilder()
                        .setPartition(place.partition)
                        .setFromOffset(place.from)
                        .setNextOffset(place.next)
                        .setLogStartOffset(place.start)
                        .setLogEndOffset(place.end)
                        .addAllRecords(place.found);
        place.error.ifPresent(page::setError);
        return page.build();
    }

    private static Predicate<Record> filter(ApiCall call) {
        String key = call.parameter("key", "");
        String value = call.parameter("value", "");
        return record ->
                (key.isEmpty() || record.getKey().toStringUtf8().contains(key))
                        && (value.isEmpty() || record.getValue().toStringUtf8().contains(value));
    }

    private static List<Place> places(ApiCall call, OwnNode node, String topic) {
        List<TopicPartition> partitions = partitions(call, node, topic);
        List<OffsetAnswer> starts = Offsets.ask(node, partitions, "earliest").getAnswersList();
        List<OffsetAnswer> ends =
                Offsets.ask(node, partitions, "latest", isolation(call)).getAnswersList();
        Map<Integer, Long> begins = begins(call, node, partitions);
        List<Place> places = new ArrayList<>();
        for (int i = 0; i < partitions.size(); i++) {
            int partition = partitions.get(i).getPartition();
            long start = starts.get(i).getOffset();
            long end = ends.get(i).getOffset();
            long at = begins.getOrDefault(partition, isForwards(call) ? start : end);
            Place place = new Place(partition, start, end, Math.max(start, at < 0 ? end : at));
            if (ends.get(i).hasError()) {
                place.error = Optional.of(ends.get(i).getError());
            }
            places.add(place);
        }
        return places;
    }

    private static List<TopicPartition> partitions(ApiCall call, OwnNode node, String topic) {
        int count = TopicRoutes.topic(call, node).getPartitionsCount();
        OptionalLong only = call.number("partition");
        if (only.isPresent() && only.getAsLong() >= count) {
            throw ApiCall.invalid(topic + " has partitions 0 to " + (count - 1));
        }
        return IntStream.range(0, count)
                .filter(index -> only.isEmpty() || index == only.getAsLong())
                .mapToObj(
                        index ->
                                TopicPartition.newBuilder()
                                        .setTopic(topic)
                                        .setPartition(index)
                                        .build())
                .toList();
    }

    /** Where the caller wants to begin, by partition; -1: behind all that there is. */
    private static Map<Integer, Long> begins(
            ApiCall call, OwnNode node, List<TopicPartition> partitions) {
        Map<Integer, Long> begins = new HashMap<>();
        String pairs = call.parameter("at", call.parameter("before", ""));
        if (!pairs.isEmpty()) {
            for (String pair : pairs.split(",", -1)) {
                String[] both = pair.split(":", 2);
                begins.put(
                        (int) ApiCall.number("partition", both[0]),
                        ApiCall.number("offset", both[both.length - 1]));
            }
            return begins;
        }
        call.number("offset")
                .ifPresent(offset -> partitions.forEach(p -> begins.put(p.getPartition(), offset)));
        if (call.number("since").isPresent()) {
            Offsets.ask(node, partitions, call.parameter("since", ""))
                    .getAnswersList()
                    .forEach(answer -> begins.put(answer.getPartition(), answer.getOffset()));
        }
        return begins;
    }
}
