package io.kq.mirror.sync;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The kinds of differences that an operator can accept, as {@code KIND} or {@code KIND:SUBJECT}.
 */
public enum Deviation {
    /** By principal, by the setting that causes it, or as {@code Topic:NAME} for an own topic. */
    ACCESS,
    /** By topic. */
    DURABILITY,
    /** By the share group whose finished jobs cannot be read. */
    JOBS,
    /** By topic. */
    RETENTION,
    /**
     * By this cluster's own topic, whose access the mirror may then change. See {@link
     * MirrorScope}.
     */
    SCOPE,
    /** By subject. */
    SCHEMAS,
    /** The source's brokers are not known to be current. It has no subject. */
    STALE,
    /** By the topic whose stopped or missing copy the group offsets would pass. */
    STOPPED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    String label(String subject) {
        return subject.isEmpty() ? label() : label() + ":" + subject;
    }

    /** Whether an accepted name is of this kind. */
    public boolean isKindOf(String name) {
        return name.equals(label()) || name.startsWith(label() + ":");
    }

    /**
     * Checks a name that a client has sent.
     *
     * @throws RejectedException INVALID_ARGUMENT
     */
    static void check(String name) {
        List<String> labels = Stream.of(values()).map(Deviation::label).toList();
        if (!labels.contains(name.split(":", 2)[0])) {
            throw new RejectedException(
                    ErrorCode.INVALID_ARGUMENT,
                    "--accept takes KIND or KIND:SUBJECT, where KIND is one of "
                            + String.join(", ", labels)
                            + ", not '"
                            + name
                            + "'.");
        }
    }
}
