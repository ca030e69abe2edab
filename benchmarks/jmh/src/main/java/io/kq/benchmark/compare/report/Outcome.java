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

    /** Whether either product had not become steady, or its JIT compilers were still busy. */
    boolean isCold() {
        return isCold(Contender.REFERENCE) || isCold(Contender.KQ);
    }

    private boolean isCold(Contender contender) {
        return !Validity.coldness(results, row.workload(), contender).isEmpty();
    }

    /** What follows the row's name in a table or the chart. */
    String mark() {
        return isCold() ? " †" : "";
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

    /** Whether the rounds do not tell the products apart. Unvalidated tables name a leader. */
    boolean isEqual() {
        return rangesOverlap() && !results.isUnvalidated();
    }

    /** Whether kq with Kafka's client is worse than the reference. */
    boolean isBehind() {
        return !isEqual() && advantage(Contender.KQ).filter(times -> times < 1).isPresent();
    }

    /** Whether the rounds of kq with Kafka's client and of the reference overlap. */
    boolean rangesOverlap() {
        return of(Contender.KQ)
                .flatMap(own -> of(Contender.REFERENCE).map(own::overlaps))
                .orElse(false);
    }
}
