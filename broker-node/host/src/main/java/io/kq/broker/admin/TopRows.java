package io.kq.broker.admin;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Keeps the first rows in an order and counts the others, in bounded memory. One thread. */
final class TopRows<T> {

    private final int rowsMax;
    private final PriorityQueue<T> lastFirst;
    private long omitted;

    /**
     * @param order must be total, or equal rows would come and go between scrapes
     */
    TopRows(int rowsMax, Comparator<T> order) {
        this.rowsMax = rowsMax;
        this.lastFirst = new PriorityQueue<>(order.reversed());
    }

    void add(T row) {
        lastFirst.add(row);
        if (lastFirst.size() > rowsMax) {
            lastFirst.remove();
            omitted++;
        }
    }

    /** In no order. */
    List<T> rows() {
        return List.copyOf(lastFirst);
    }

    long omitted() {
        return omitted;
    }
}
