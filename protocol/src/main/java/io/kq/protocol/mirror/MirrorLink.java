package io.kq.protocol.mirror;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.util.Collections;
import java.util.List;

/**
 * A mirror's entry in the metadata. The source's address and credentials are not part of it, but in
 * a file on each node.
 *
 * @param salt XORed into copied producer ids, so that they differ from those of this cluster
 * @param generation increases with every change
 */
public record MirrorLink(
        String name,
        String sourceClusterId,
        long salt,
        MirrorSelection selection,
        State state,
        int generation)
        implements MirrorFact {

    private static final long SALT_BIT = 1L << 62;

    /** The state of a mirror. The names are stored, so they must not change. */
    public enum State {
        ACTIVE,
        PAUSED,
        /** All topics are writable. Only group offsets are still copied. */
        PROMOTED,
        /** All topics are writable, and the source is only watched for late writes. */
        FAILED_OVER,
        /** Removes the mirror from the metadata. */
        DELETED,
        /** Only in responses: a value of a later version. */
        UNKNOWN
    }

    /** A positive salt above every producer id that a cluster issues. */
    public static long saltOf(long random) {
        return SALT_BIT | (random & (SALT_BIT - 1));
    }

    /**
     * Checks a name, which becomes part of a path.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    public static String requireName(String name) {
        if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9_-]{0,63}")) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "A mirror's name must be 1 to 64 letters, digits, '_' or '-', and start with a"
                            + " letter or digit.");
        }
        return name;
    }

    /** Whether the whole mirror has had its cutover. */
    public boolean isFinished() {
        return state != State.ACTIVE && state != State.PAUSED;
    }

    public MirrorLink next(State changed) {
        return next(changed, selection);
    }

    public MirrorLink next(State changed, MirrorSelection selected) {
        return new MirrorLink(name, sourceClusterId, salt, selected, changed, generation + 1);
    }

    /**
     * Whether this mirror's ACLs, users and quotas are right for the copies of {@code other} too.
     */
    public boolean sharesAccessWith(MirrorLink other) {
        return other.name.equals(name)
                || (other.sourceClusterId.equals(sourceClusterId)
                        && Collections.disjoint(
                                other.selection.skipped(),
                                List.of(Part.ACLS, Part.QUOTAS, Part.USERS)));
    }
}
