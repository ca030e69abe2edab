package io.kq.cli.doctor.facts;

import io.kq.client.admin.NodeAnswer;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * An address that was tried from this machine.
 *
 * @param advertisedBy the node that tells clients to connect here; empty: no node does, it was only
 *     given to begin with
 * @param answer who answered there
 * @param clockAhead how far the clock of who answered is ahead of this machine's at least, negative
 *     if behind; what the way there took is taken off. Zero also where it is not known
 * @param certificateEndMillis when the certificate ends that was shown; empty: none was
 */
public record AddressFacts(
        String address,
        OptionalInt advertisedBy,
        Learned<NodeAnswer> answer,
        Duration clockAhead,
        OptionalLong certificateEndMillis) {

    /** Nobody answered there. */
    public static AddressFacts silent(String address, String problem) {
        return new AddressFacts(
                address,
                OptionalInt.empty(),
                Learned.unknown(problem),
                Duration.ZERO,
                OptionalLong.empty());
    }

    /** Somebody has the port, and says nothing. */
    public boolean hangs() {
        return answer.problem().startsWith("accepts the connection");
    }

    /** The same, as the address that a node advertises. */
    public AddressFacts of(int nodeId) {
        return new AddressFacts(
                address, OptionalInt.of(nodeId), answer, clockAhead, certificateEndMillis);
    }
}
