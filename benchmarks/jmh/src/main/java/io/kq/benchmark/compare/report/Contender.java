package io.kq.benchmark.compare.report;

/** A cluster together with the client that drives it. */
public enum Contender {
    /** Kafka's client against Kafka, or against the baseline distribution that replaces it. */
    REFERENCE,
    /** Kafka's client against kq. */
    KQ,
    /** kq's client against kq. */
    KQ_CLIENT
}
