package io.kq.benchmark.compare.report;

import java.util.Optional;

/** What the samples say about one row. */
record Outcome(Row row, Results results) {

    Optional<Summary> of(Contender contender) {
        return results.summary(row.workload(), row.figure(), contender);
    }

    Optional<Summary> jit(Contender contender) {
        return results.summary(row.workload(), Sample.JIT, contender);
    }

    /** The contender's median divided by the reference's; empty unless both are positive. */
    Optional<Double> ratio(Contender contender) {
        return median(contender)
                .flatMap(own -> median(Contender.REFERENCE).map(reference -> own / reference));
    }

    private Optional<Double> median(Contender contender) {
        return of(contender).map(Summary::median).filter(value -> value > 0);
    }

    /** How many times better the contender is than the reference; below 1 if it is worse. */
    Optional<Double> advantage(Contender contender) {
        return ratio(contender).map(ratio -> row.unit().advantage(ratio, 1));
    }

    /** Whether the rounds do not tell the products apart, because their ranges overlap. */
    boolean isEqual() {
        return of(Contender.KQ)
                .flatMap(own -> of(Contender.REFERENCE).map(own::overlaps))
                .orElse(false);
    }

    /** Whether kq with Kafka's client is worse than the reference. */
    boolean isBehind() {
        return !isEqual() && advantage(Contender.KQ).filter(times -> times < 1).isPresent();
    }
}
