package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import io.kq.broker.console.rpc.RecordSearch.Place;
import io.kq.broker.console.rpc.Route.Reply;
import io.kq.internal.v1.PartitionPage;
import io.kq.internal.v1.RecordPage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.v1.IsolationLevel;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * Records that are looked at. One parameter says from where: {@code offset}, {@code since}
 * (milliseconds), {@code from=earliest} or {@code latest}, or what a former answer ended with, as
 * {@code partition:offset} pairs: {@code at} for later ones, {@code before} for earlier ones.
 * Without any: the newest ones. With {@code isolation=read_committed}, records of open and aborted
 * transactions are left out.
 */
final class RecordRoutes {

    private static final int LIMIT = 50;
    private static final int LIMIT_MAX = 500;

    /** Leaves half of the console's threads to its other pages. */
    private static final int SEARCHES_MAX = 4;

    private final Clock clock;
    private final Semaphore searches = new Semaphore(SEARCHES_MAX);

    RecordRoutes(Clock clock) {
        this.clock = clock;
    }

    List<Route> all() {
        return List.of(
                get("topics/*/records", this::read),
                post("topics/*/records", new RecordWriter()::write));
    }

    private Reply read(ApiCall call, OwnNode node) {
        RecordFilter filter = new RecordFilter(call, new RecordDecoder(node));
        List<Place> places = places(call, node);
        if (!filter.isSearch()) {
            return read(call, node, places, filter, SearchDeadline.whole(clock));
        }
        if (!searches.tryAcquire()) {
            throw new RejectedException(
                    ErrorCode.OVERLOADED,
                    "This node's console is running its limit of "
                            + SEARCHES_MAX
                            + " record searches. Try again.");
        }
        try {
            return read(call, node, places, filter, SearchDeadline.inSteps(clock));
        } finally {
            searches.release();
        }
    }

    private static Reply read(
            ApiCall call,
            OwnNode node,
            List<Place> places,
            RecordFilter filter,
            SearchDeadline deadline) {
        int limit = (int) Math.min(LIMIT_MAX, Math.max(1, call.number("limit").orElse(LIMIT)));
        RecordSearch search =
                new RecordSearch(node, call.path().get(1), isolation(call), filter, deadline);
        if (isForwards(call)) {
            search.forwards(places, limit);
        } else {
            search.backwards(places, limit);
        }
        RecordPage.Builder page = RecordPage.newBuilder();
        places.forEach(place -> page.addPartitions(page(place)));
        filter.decoder().addTo(page, filter.showsIsoTimes());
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

    private static List<Place> places(ApiCall call, OwnNode node) {
        List<TopicPartition> partitions = TopicRoutes.partitions(call, node);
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
        if (call.parameter("from", "").equals("latest")) {
            partitions.forEach(one -> begins.put(one.getPartition(), -1L));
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
