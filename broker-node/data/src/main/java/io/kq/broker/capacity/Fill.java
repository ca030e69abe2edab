package io.kq.broker.capacity;

import io.kq.runtime.Usage;

/** How close a store is to its limit, in ascending order. */
public enum Fill {
    NORMAL,
    NEARLY_FULL,
    FULL;

    private static final double NEARLY_FULL_RATIO = 0.8;

    /** A store of bytes rejects the entry that does not fit, and so never quite reaches 100%. */
    private static final double FULL_RATIO_OF_BYTES = 0.99;

    public static Fill of(Store store, Usage usage) {
        double fullRatio = store.unit() == Store.Unit.BYTES ? FULL_RATIO_OF_BYTES : 1;
        if (usage.ratio() >= fullRatio) {
            return FULL;
        }
        return usage.ratio() >= NEARLY_FULL_RATIO ? NEARLY_FULL : NORMAL;
    }
}
