package io.kq.broker.health;

import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What is wrong with mirrors. Whoever may see the health may see these, so they name no topic.
 * Pure.
 */
public final class MirrorFindings {

    /** An election or a restart on either side takes less. */
    private static final Duration STALLED_AFTER = Duration.ofSeconds(30);

    /** Beside two sync intervals, a transaction of ordinary length may delay the group offsets. */
    private static final Duration GROUPS_STALE_AFTER = Duration.ofMinutes(20);

    /** Time to start the applications first, and for the source to return from a short outage. */
    private static final Duration UNCONFIRMED_AFTER = Duration.ofMinutes(5);

    private MirrorFindings() {}

    public static List<Finding> ofDisabledNode(MetadataImage image, String reason) {
        if (image.mirrors().links().values().stream().allMatch(MirrorLink::isFinished)) {
            return List.of();
        }
        return List.of(
                Finding.of(
                        FindingKind.MIRROR_FAILING,
                        1,
                        reason,
                        "The partitions that it leads are not copied, and nothing is synced while"
                                + " it is the active controller.",
                        "set mirror.config.dir on every node, and restart it"));
    }

    /**
     * The findings of one mirror.
     *
     * @param syncingFor stands in for the age of group offsets that were never copied
     * @param late how many partitions have grown on the source since their cutover
     */
    public static List<Finding> of(MirrorDescription mirror, Duration syncingFor, int late) {
        String subject = "Mirror '" + mirror.name() + "'";
        String describe = "kq mirror describe " + mirror.name();
        List<Finding> findings = new ArrayList<>();
        int stopped = mirror.count(MirrorPartition.State.STOPPED);
        if (stopped > 0) {
            findings.add(
                    Finding.of(
                            FindingKind.MIRROR_STOPPED,
                            stopped,
                            subject + " has stopped " + stopped + " partition(s).",
                            "Their copies cannot continue the source's logs. The copied records are"
                                    + " kept.",
                            describe,
                            "kq mirror resync " + mirror.name() + " --topic TOPIC"));
        }
        failure(mirror, syncingFor)
                .ifPresent(what ->
                        findings.add(
                                Finding.of(
                                        FindingKind.MIRROR_FAILING,
                                        1,
                                        subject + what,
                                        "A failover would lose what is not copied.",
                                        describe)));
        if (late > 0) {
            findings.add(
                    Finding.of(
                            FindingKind.MIRROR_LATE_WRITES,
                            late,
                            subject
                                    + " has "
                                    + late
                                    + " partition(s) with later records on the source.",
                            "A producer still uses the source. Those records are not copied.",
                            describe,
                            "move the producer, copy its records, and delete the mirror"));
        }
        return findings;
    }

    /**
     * What the operator has not accepted about a mirror's access.
     *
     * @param uncheckedPasswords whether users of the copies have passwords that are not followed
     */
    public static List<Finding> ofAccess(
            String mirror, int differences, boolean uncheckedPasswords) {
        String subject = "Mirror '" + mirror + "'";
        String accept = "repeat 'kq mirror create " + mirror + "' with --replace --accept ";
        List<Finding> findings = new ArrayList<>();
        if (differences > 0) {
            findings.add(
                    Finding.of(
                            FindingKind.MIRROR_ACCESS,
                            differences,
                            subject + " has " + differences + " difference(s) in access.",
                            "Users may have access that was revoked or never granted, or lose"
                                    + " theirs at a cutover.",
                            "kq mirror describe " + mirror,
                            "remove each cause, or " + accept + "NAME"));
        }
        if (uncheckedPasswords) {
            findings.add(
                    Finding.of(
                            FindingKind.MIRROR_ACCESS,
                            1,
                            subject + " cannot follow the source's passwords.",
                            "A password that is changed on the source stays valid here.",
                            "for a kq source, set kq.copy.users=true in its file",
                            "otherwise make each change here too, and "
                                    + accept
                                    + "access:passwords"));
        }
        return findings;
    }

    /**
     * What a mirror still needs from its source after a failover.
     *
     * @param held how many topics have their retention and compaction suspended
     */
    public static List<Finding> ofFailover(
            String mirror, int held, boolean awaitsSchemas, Duration waitingFor) {
        if (waitingFor.compareTo(UNCONFIRMED_AFTER) < 0) {
            return List.of();
        }
        String subject = "Mirror '" + mirror + "'";
        String describe = "kq mirror describe " + mirror;
        List<Finding> findings = new ArrayList<>();
        if (held > 0) {
            findings.add(
                    Finding.of(
                            FindingKind.MIRROR_FAILING,
                            held,
                            subject
                                    + " suspends retention and compaction in "
                                    + held
                                    + " topic(s) since a failover.",
                            "They grow until their configs are confirmed.",
                            describe));
        }
        if (awaitsSchemas) {
            findings.add(
                    Finding.of(
                            FindingKind.MIRROR_FAILING,
                            1,
                            subject + " has not copied its source's schemas since a failover.",
                            "The last schemas that the source registered may be missing.",
                            describe,
                            "kq mirror resume " + mirror));
        }
        return Collections.unmodifiableList(findings);
    }

    private static Optional<String> failure(MirrorDescription mirror, Duration syncingFor) {
        if (mirror.state() == MirrorLink.State.PAUSED) {
            return Optional.of(" is paused.");
        }
        if (mirror.state() != MirrorLink.State.ACTIVE) {
            return Optional.empty();
        }
        long stalled = mirror.partitions().stream().filter(MirrorFindings::isStalled).count();
        if (stalled > 0) {
            return Optional.of(" does not copy " + stalled + " partition(s).");
        }
        if (!mirror.problems().isEmpty()) {
            return Optional.of(
                    " had " + mirror.problems().size() + " problem(s) in its last sync.");
        }
        long ageMillis =
                mirror.groupsAgeMillis() < 0 ? syncingFor.toMillis() : mirror.groupsAgeMillis();
        return ageMillis > GROUPS_STALE_AFTER.toMillis()
                ? Optional.of(" holds back group offsets for a backlog or an open transaction.")
                : Optional.empty();
    }

    private static boolean isStalled(MirrorPartition partition) {
        return (partition.state() == MirrorPartition.State.RETRYING
                        || partition.state() == MirrorPartition.State.SEALED
                        || partition.state() == MirrorPartition.State.UNAVAILABLE)
                && partition.lagMillis() > STALLED_AFTER.toMillis();
    }
}
