package io.kq.cli.kubernetes;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The claim of a node's data volume, which outlives its pod and its StatefulSet.
 *
 * @param ordinal that of its pod
 */
record VolumeClaim(String statefulSet, int ordinal) {

    private static final Pattern NAME = Pattern.compile("data-(.+)-(\\d{1,7})");

    /** Empty if it is being deleted, or is not a node's. */
    static Optional<VolumeClaim> of(Json claim) {
        Matcher name = NAME.matcher(claim.at("metadata", "name").text());
        return name.matches() && !claim.at("metadata", "deletionTimestamp").exists()
                ? Optional.of(new VolumeClaim(name.group(1), Integer.parseInt(name.group(2))))
                : Optional.empty();
    }

    String name() {
        return "data-" + statefulSet + "-" + ordinal;
    }
}
