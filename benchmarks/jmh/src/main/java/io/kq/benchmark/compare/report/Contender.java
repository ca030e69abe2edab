package io.kq.benchmark.compare.report;

/** A cluster together with the client that drives it. */
public enum Contender {
    /** Kafka's client against Kafka, or against the baseline distribution that replaces it. */
    REFERENCE,
    /** Kafka's client against kq. */
    KQ,
    /** kq's client against kq. */
    KQ_CLIENT;

    /** {@code reference} is the name of what kq is compared with. */
    String title(String reference) {
        return switch (this) {
            case REFERENCE -> reference;
            case KQ -> "kq";
            case KQ_CLIENT -> "kq with its own client";
        };
    }
}
