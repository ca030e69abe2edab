package io.kq.broker.admin;

import io.micrometer.core.instrument.MeterRegistry;

/** The meters of one feature. */
@FunctionalInterface
public interface FeatureMeters {

    /**
     * Where meters are registered.
     *
     * @param labelsMax the limit on the series of single partitions, topics or groups, of each kind
     */
    record Target(
            MeterRegistry registry, ScrapedMeters scraped, OmittedRows omitted, int labelsMax) {}

    /** Returns what to run before each scrape. */
    Runnable register(Target target);
}
