package io.kq.mirror.control;

import io.kq.metadata.record.Capability;
import io.kq.mirror.compare.Exposure;
import io.kq.mirror.sync.Deviation;
import io.kq.mirror.sync.Intent;
import io.kq.mirror.sync.Round;
import io.kq.mirror.sync.Target;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorNotes;
import java.util.List;
import java.util.Set;

/** Keeps {@code create} from copying topics to which this cluster would give wider access. */
final class Admission {

    private static final int ACCEPTED_MAX = 200;
    private static final int NAME_LENGTH_MAX = 1_000;
    private static final int LISTED_MAX = 10;

    private Admission() {}

    /**
     * Checks what a client has sent.
     *
     * @throws RejectedException INVALID_ARGUMENT, or as {@link Capability#require}
     */
    static Intent intentOf(MirrorCommand.Create command, Target target) {
        List<String> names = command.accepted();
        if (names.size() > ACCEPTED_MAX
                || names.stream().anyMatch(name -> name.length() > NAME_LENGTH_MAX)) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "A mirror can accept at most "
                            + ACCEPTED_MAX
                            + " names, each of "
                            + NAME_LENGTH_MAX
                            + " characters.");
        }
        for (String name : names) {
            if (Deviation.SCOPE.isKindOf(name)) {
                Capability.MIRROR_ACCESS_DECISIONS.require(
                        target.image().cluster().metadataVersion(), "Widening a mirror's scope");
            } else if (!Deviation.ACCESS.isKindOf(name)) {
                throw new RejectedException(
                        ErrorCode.INVALID_ARGUMENT,
                        "Here --accept takes access, access:SUBJECT, scope or scope:TOPIC, not '"
                                + name
                                + "'.");
            }
        }
        return new Intent(Set.copyOf(names), command.reverse());
    }

    /** Refuses before anything is changed. A dry run reports the same as differences. */
    static void requireNoExposure(Round round) {
        List<String> exposure = Exposure.of(round);
        if (round.mode() == Round.Mode.PREVIEW) {
            exposure.forEach(round.report()::differs);
        } else if (!exposure.isEmpty()) {
            int listed = Math.min(exposure.size(), LISTED_MAX);
            throw Job.refusal(
                    "This cluster would give wider access to the copies than the source: "
                            + String.join(" ", exposure.subList(0, listed))
                            + (exposure.size() > listed ? " --dry-run lists more." : "")
                            + " Revoke that access here, or accept it.");
        }
    }

    /** Replaces the accepted names of the mirror, which must exist. */
    static void store(Round round) {
        Target target = round.target();
        Set<String> accepted = round.intent().accepted();
        if (!target.storesAccessDecisions()) {
            if (!accepted.isEmpty()) {
                round.report()
                        .warn(
                                "Below metadata.version 10, --accept applies only to this command,"
                                        + " and health still reports those differences.");
            }
            return;
        }
        List<String> dropped =
                Intent.stored(target).accepted().stream()
                        .filter(name -> !accepted.contains(name))
                        .sorted()
                        .toList();
        for (String name : dropped) {
            round.report().warn("The mirror no longer accepts " + name + ".");
        }
        target.forget(dropped.stream().map(MirrorNotes::accepted).toList());
        target.note(accepted.stream().sorted().map(MirrorNotes::accepted).toList());
    }
}
