package io.kq.mirror.control;

import io.kq.broker.health.Finding;
import io.kq.broker.health.MirrorFindings;
import io.kq.mirror.compare.Effects;
import io.kq.mirror.sync.Report;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The periodic comparison of a mirror's rules. Health reports its differences in access, and a
 * failover, which cannot ask the source, lists all that it has found. One writer; any reader.
 */
final class DeviationWatch {

    private record Access(String mirror, List<String> differences, boolean uncheckedPasswords) {}

    private static final Access EQUAL = new Access("", List.of(), false);

    private volatile Access access = EQUAL;

    void compare(Round round) {
        Report report = new Report();
        new Effects(round.reportingTo(report)).compareRules();
        Set<String> deviations = report.allDeviations().orElse(null);
        // A failed comparison clears nothing.
        boolean keepsEarlier = deviations == null && report.unacceptedAccess().isEmpty();
        access =
                new Access(
                        round.link().name(),
                        keepsEarlier ? access.differences() : report.unacceptedAccess(),
                        report.hasUncheckedPasswords()
                                || (deviations == null && access.uncheckedPasswords()));
        if (deviations != null && round.target().isUpgraded()) {
            Set<String> lines = new LinkedHashSet<>(deviations);
            report.unchecked().forEach(what -> lines.add("Not checked: " + what));
            store(round.target(), lines);
        }
    }

    private static void store(Target target, Set<String> lines) {
        Set<String> stored = target.noted(MirrorNote.Kind.DEVIATION);
        target.note(
                lines.stream()
                        .filter(line -> !stored.contains(line))
                        .map(MirrorNotes::deviation)
                        .toList());
        stored.removeAll(lines);
        target.forget(stored.stream().map(MirrorNotes::deviation).toList());
    }

    /** After the cutover, access is this cluster's own matter. */
    void end() {
        access = EQUAL;
    }

    List<Finding> findings() {
        Access latest = access;
        return MirrorFindings.ofAccess(
                latest.mirror(), latest.differences().size(), latest.uncheckedPasswords());
    }

    /** Adds the differences in access to the problems. */
    MirrorDescription addTo(MirrorDescription mirror) {
        return new MirrorDescription(
                mirror.name(),
                mirror.sourceClusterId(),
                mirror.state(),
                mirror.selection(),
                mirror.partitions(),
                Stream.concat(mirror.problems().stream(), access.differences().stream()).toList(),
                mirror.groupsAgeMillis());
    }
}
