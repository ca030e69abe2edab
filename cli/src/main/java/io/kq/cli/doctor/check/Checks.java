package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** All checks, and what they come to. */
@SuppressWarnings("ImmutableEnumChecker") // checks are functions without state
public enum Checks {
    ADDRESSES(AddressCheck::check),
    CERTIFICATES(CertificateCheck::check),
    CLOCKS(ClockCheck::check),
    QUORUM(ClusterCheck::quorum),
    NODES(ClusterCheck::nodes),
    VERSIONS(VersionCheck::check),
    PARTITIONS(ClusterCheck::partitions),
    DISKS(ClusterCheck::disks),
    LEADERS(LeaderCheck::check),
    GROUPS(GroupCheck::check),
    TRANSACTIONS(TransactionCheck::check),
    SHARDS(ClusterCheck::shards),
    MACHINE(LocalCheck::check);

    private final Function<Facts, Learned<List<Finding>>> look;

    Checks(Function<Facts, Learned<List<Finding>>> look) {
        this.look = look;
    }

    /**
     * What one check came to.
     *
     * @param findings unknown: it could not be told whether anything is wrong
     */
    public record Result(Checks check, Learned<List<Finding>> findings) {

        public List<Finding> found() {
            return findings.value().orElse(List.of());
        }
    }

    /** One result for each check, in their order; none of a machine that was not looked at. */
    public static List<Result> all(Facts facts) {
        List<Result> results = new ArrayList<>();
        for (Checks check : values()) {
            if (check != MACHINE || facts.local().isPresent()) {
                results.add(new Result(check, check.look.apply(facts)));
            }
        }
        return results;
    }

    /** What was found, the worst first. */
    public static List<Finding> found(List<Result> results) {
        return results.stream()
                .flatMap(result -> result.found().stream())
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }
}
