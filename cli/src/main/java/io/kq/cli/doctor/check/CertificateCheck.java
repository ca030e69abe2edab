package io.kq.cli.doctor.check;

import io.kq.cli.doctor.facts.AddressFacts;
import io.kq.cli.doctor.facts.CertificateFile;
import io.kq.cli.doctor.facts.Facts;
import io.kq.cli.doctor.facts.Learned;
import io.kq.cli.shell.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Certificates that ended, soon will, or cannot be read. */
final class CertificateCheck {

    private static final Duration SOON = Duration.ofDays(30);

    private CertificateCheck() {}

    static Learned<List<Finding>> check(Facts facts) {
        List<Finding> findings = new ArrayList<>();
        Stream.concat(
                        facts.certificates().stream(),
                        facts.local().stream().flatMap(node -> node.certificates().stream()))
                .flatMap(file -> finding(file, facts.nowMillis()).stream())
                .forEach(findings::add);
        for (AddressFacts address : facts.addresses()) {
            ending(
                            "The certificate presented by " + address.address(),
                            address.certificateEndMillis(),
                            facts.nowMillis(),
                            "issue a new certificate and replace the node's files; it reloads them"
                                    + " without a restart")
                    .ifPresent(findings::add);
        }
        return Learned.of(findings);
    }

    private static Optional<Finding> finding(CertificateFile file, long nowMillis) {
        String name = file.setting() + "=" + file.file();
        if (!file.problem().isEmpty()) {
            return Optional.of(
                    Finding.critical(
                            name + " cannot be used: " + file.problem() + ".",
                            "TLS connections fail without it.",
                            "correct the file (see docs/deploy/security.md), and make it readable"
                                    + " by this user"));
        }
        return ending(
                "The certificate in " + name,
                file.endMillis(),
                nowMillis,
                "issue a new one and replace the file");
    }

    private static Optional<Finding> ending(
            String which, OptionalLong endMillis, long nowMillis, String next) {
        if (endMillis.isEmpty()) {
            return Optional.empty();
        }
        Duration left = Duration.ofMillis(endMillis.getAsLong() - nowMillis);
        if (left.isNegative()) {
            return Optional.of(
                    Finding.critical(
                            which + " expired " + Quantity.age(left.negated()) + " ago.",
                            "Peers that verify it reject the connection.",
                            next));
        }
        return left.compareTo(SOON) > 0
                ? Optional.empty()
                : Optional.of(
                        Finding.warning(
                                which + " expires in " + Quantity.age(left) + ".",
                                "After that, peers that verify it reject the connection.",
                                next));
    }
}
