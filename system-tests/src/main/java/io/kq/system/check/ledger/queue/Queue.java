package io.kq.system.check.ledger.queue;

import io.kq.system.history.QueueEvent.Counted;
import io.kq.system.history.QueueEvent.DeadLetter;
import io.kq.system.history.QueueEvent.Subscribed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One partition for one share group. */
public final class Queue {

    private final Subscribed subscribed;
    private final Map<Long, List<Delivery>> deliveries = new TreeMap<>();
    private final Set<Long> deadLetters = new TreeSet<>();
    private Optional<Counted> counted = Optional.empty();

    Queue(Subscribed subscribed) {
        this.subscribed = subscribed;
    }

    void add(Delivery delivery) {
        deliveries
                .computeIfAbsent(delivery.delivered().offset(), first -> new ArrayList<>())
                .add(delivery);
    }

    void add(DeadLetter letter) {
        deadLetters.add(letter.offset());
    }

    void add(Counted counts) {
        counted = Optional.of(counts);
    }

    public Subscribed subscribed() {
        return subscribed;
    }

    /** For each delivered offset, its deliveries in the order of the history. */
    public Collection<List<Delivery>> records() {
        return deliveries.values();
    }

    public List<Delivery> deliveriesOf(long offset) {
        return deliveries.getOrDefault(offset, List.of());
    }

    /** The offsets that have a dead letter. A leader change can write one twice. */
    public Set<Long> deadLetters() {
        return deadLetters;
    }

    /** Empty if the run ended early. */
    public Optional<Counted> counted() {
        return counted;
    }

    @Override
    public String toString() {
        return "partition " + subscribed.partition() + " of '" + subscribed.group() + "'";
    }
}
