package io.kq.broker.console.rpc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.broker.console.rpc.Window.Keep;
import io.kq.v1.Error;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.IsolationLevel;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.Record;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Looks for records in several partitions side by side, towards the end or away from it. What one
 * request may read and find is bounded; where it ended, the next one goes on. One thread, blocking.
 */
final class RecordSearch {

    /** What is found at most, over all partitions. */
    private static final int FOUND_BYTES_MAX = 1 << 20;

    /** How often the leaders are asked for a megabyte at most, and for one piece. */
    private static final int ROUNDS_MAX = 48;

    private static final int PIECE_ROUNDS_MAX = 8;

    private static final int ROUND_BYTES = 1 << 20;

    /**
     * Backwards a log can only be read piece by piece, each of them forwards: larger ones while
     * nothing is found, smaller ones where records are large.
     */
    private static final int PIECE_GROWTH = 4;

    private static final int PIECE_CUT = 8;

    private final OwnNode node;
    private final String topic;
    private final IsolationLevel isolation;
    private final Predicate<Record> wanted;
    private final SearchDeadline deadline;
    private final PageSize page;
    private int rounds;

    /** A partition in which is searched, and how far that has come. */
    static final class Place {
        final int partition;
        final long start;
        final long end;

        /** What lies between them was searched. */
        long from;

        long next;

        List<Record> found = List.of();
        Optional<Error> error = Optional.empty();
        private long foundBytes;
        private long piece;
        private boolean full;

        /** Nothing is searched yet: it begins at {@code at}, in whichever direction. */
        Place(int partition, long start, long end, long at) {
            this.partition = partition;
            this.start = start;
            this.end = end;
            this.from = at;
            this.next = at;
        }
    }

    RecordSearch(
            OwnNode node,
            String topic,
            IsolationLevel isolation,
            Predicate<Record> wanted,
            SearchDeadline deadline) {
        this.deadline = deadline;
        this.isolation = isolation;
        this.node = node;
        this.topic = topic;
        this.wanted = wanted;
        this.page = new PageSize(node.memory());
    }

    /**
     * Finds the first ones from where the places are, {@code limit} divided among those with more.
     */
    void forwards(List<Place> places, int limit) {
        Map<Place, Window> windows = new HashMap<>();
        int unread = (int) Math.max(1, places.stream().filter(at -> at.next < at.end).count());
        Keep keep = new Keep(false, Math.max(1, limit / unread), FOUND_BYTES_MAX / unread, true);
        places.forEach(
                at -> windows.put(at, new Window(at.partition, at.next, at.end, keep, page)));
        boolean read;
        do {
            read = read(windows.values(), rounds + 1);
        } while (read && mayContinue());
        windows.forEach((place, window) -> {
            place.next = window.position();
            place.found = window.found();
            place.error = window.error();
        });
    }

    /** Finds the last ones before where the places are, {@code limit} in each. */
    void backwards(List<Place> places, int limit) {
        long bytesMax = FOUND_BYTES_MAX / Math.max(1, places.size());
        places.forEach(place -> place.piece = limit);
        do {
            Map<Place, Window> windows = new HashMap<>();
            for (Place place : places) {
                Keep keep =
                        new Keep(
                                true,
                                limit - place.found.size(),
                                bytesMax - place.foundBytes,
                                place.found.isEmpty());
                if (place.from > place.start
                        && place.error.isEmpty()
                        && !place.full
                        && keep.recordsMax() > 0) {
                    long from = Math.max(place.start, place.from - place.piece);
                    windows.put(place, new Window(place.partition, from, place.from, keep, page));
                }
            }
            if (windows.isEmpty()) {
                return;
            }
            read(windows.values(), Math.min(ROUNDS_MAX, rounds + PIECE_ROUNDS_MAX));
            windows.forEach(this::prepend);
        } while (mayContinue()
                || (!hasAdvanced(places) && rounds < ROUNDS_MAX && !deadline.isOver()));
    }

    private boolean mayContinue() {
        return rounds < ROUNDS_MAX && !deadline.isDue();
    }

    /** The next request starts with pieces of the same size, so this one must not stop before. */
    private static boolean hasAdvanced(List<Place> places) {
        return places.stream().anyMatch(place -> place.from < place.next);
    }

    /** A piece that was not read to its end does not count, and the next one is smaller. */
    private void prepend(Place place, Window window) {
        place.error = window.error();
        if (!window.isDone() || window.error().isPresent()) {
            page.remove(window.bytes());
            place.piece = Math.max(1, place.piece / PIECE_CUT);
            return;
        }
        List<Record> all = new ArrayList<>(window.found());
        all.addAll(place.found);
        place.found = all;
        place.foundBytes += window.bytes();
        place.from = window.from();
        place.full = window.isCut();
        place.piece *= PIECE_GROWTH;
    }

    /** False if all windows are done before that many rounds. */
    @CanIgnoreReturnValue
    private boolean read(Iterable<Window> windows, int roundsMax) {
        while (rounds < roundsMax && !deadline.isOver()) {
            Map<Integer, Window> open = new HashMap<>();
            windows.forEach(window -> {
                if (!window.isDone()) {
                    open.put(window.partition(), window);
                }
            });
            if (open.isEmpty()) {
                return false;
            }
            rounds++;
            FetchOnceRequest.Builder request =
                    FetchOnceRequest.newBuilder().setMaxBytes(ROUND_BYTES);
            open.values()
                    .forEach(window ->
                            request.addSubscriptions(
                                    window.next(topic, isolation, ROUND_BYTES / open.size())));
            for (FetchData data :
                    node.ask(LogServiceGrpc.getFetchOnceMethod(), request.build()).getDataList()) {
                Window window = open.get(data.getPartition());
                if (window != null) {
                    window.take(data, wanted, deadline);
                }
            }
        }
        return true;
    }
}
