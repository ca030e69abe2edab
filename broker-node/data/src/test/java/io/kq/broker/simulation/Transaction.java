package io.kq.broker.simulation;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** What its coordinator knows of a transaction. */
final class Transaction {

    enum State {
        OPEN,
        COMMITTED,
        ABORTED
    }

    final int number;

    /** Each with the leader epoch in which it joined. */
    final Map<Topic, Integer> participants = new EnumMap<>(Topic.class);

    /** The participants that have acknowledged the marker. */
    final Set<Topic> marked = EnumSet.noneOf(Topic.class);

    State state = State.OPEN;

    Transaction(int number) {
        this.number = number;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    @Override
    public String toString() {
        return state + " transaction " + number;
    }
}
