package io.kq.broker.request.transaction.simulation;

import io.kq.protocol.TopicIdPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** What the clients did and saw, and the invariants T1 to T7 that it breaks. */
final class History {

    /** A transaction as its producer knows it. */
    static final class Attempt {

        final List<Value> values = new ArrayList<>();

        /** The input record that it transforms; -1: none. */
        long input = -1;

        /** The producer sends nothing more for it. */
        boolean givenUp;

        boolean commitRequested;
        boolean committed;
        boolean aborted;
    }

    /** One record. Its position among the attempt's values makes it unique. */
    record Value(Attempt attempt, int position, TopicIdPartition partition) {}

    private final List<Attempt> attempts = new ArrayList<>();
    private final Set<Value> read = new HashSet<>();
    private final Set<String> violations = new TreeSet<>();
    private final Map<String, Integer> events = new TreeMap<>();

    Attempt begin() {
        Attempt attempt = new Attempt();
        attempts.add(attempt);
        return attempt;
    }

    void check(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation);
        }
    }

    /** Counts a situation that the seeds must reach. */
    void saw(String event) {
        events.merge(event, 1, Integer::sum);
    }

    Set<String> violations() {
        return violations;
    }

    Map<String, Integer> events() {
        return events;
    }

    /** A read_committed consumer has read a partition. */
    void onRead(List<Value> values) {
        check(Set.copyOf(values).size() == values.size(), "I1: a record is in the log twice");
        for (Value value : values) {
            check(
                    value.attempt().commitRequested,
                    "T2: a record was read before its commit was requested");
            read.add(value);
        }
    }

    /**
     * Checks the final state.
     *
     * @param visible what read_committed consumers get
     * @param exists false for a deleted partition
     * @param inputOffset the group's committed offset
     */
    void onEnd(Set<Value> visible, Predicate<TopicIdPartition> exists, long inputOffset) {
        check(
                read.stream()
                        .filter(value -> exists.test(value.partition()))
                        .allMatch(visible::contains),
                "T1: a record that was read is not committed");
        List<Long> transformed = new ArrayList<>();
        for (Attempt attempt : attempts) {
            List<Value> kept =
                    attempt.values.stream()
                            .filter(value -> exists.test(value.partition()))
                            .toList();
            long count = kept.stream().filter(visible::contains).count();
            check(count == 0 || count == kept.size(), "T3: a part of a transaction is committed");
            check(
                    !attempt.committed || count == kept.size(),
                    "T3: a confirmed commit is incomplete");
            check(!attempt.aborted || count == 0, "T4: a confirmed abort is committed");
            if (count > 0 && attempt.input >= 0) {
                transformed.add(attempt.input);
            }
        }
        Collections.sort(transformed);
        check(
                transformed.equals(LongStream.range(0, inputOffset).boxed().toList()),
                "T6: the output does not have each input below the committed offset once");
    }
}
