package io.kq.broker;

import io.kq.broker.config.StartRefusedException;
import io.kq.metadata.codec.UnknownRecordException;
import io.kq.metadata.publish.MetadataRolledBackException;
import io.kq.runtime.FaultHandler;
import io.kq.runtime.OutOfMemoryExit;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the process at a fault that nobody can be answered with: a bug in a loop, or a voter that
 * cannot go on. Halts without shutdown hooks, because what they would write may be wrong by now; a
 * start after it recovers as after a kill.
 */
final class HaltingFaults implements FaultHandler {

    private static final Logger log = LoggerFactory.getLogger(HaltingFaults.class);

    /** EX_SOFTWARE of sysexits.h. */
    static final int EXIT_FAULT = 70;

    private final OutOfMemoryExit outOfMemoryExit = new OutOfMemoryExit();

    @Override
    public void onFault(String where, Throwable cause) {
        int exitCode = EXIT_FAULT;
        try {
            if (outOfMemoryExit.follows(cause)) {
                exitCode = OutOfMemoryExit.CODE;
                outOfMemoryExit.await();
            }
            Optional<StartRefusedException> refusal =
                    switch (cause) {
                        case StartRefusedException refused -> Optional.of(refused);
                        case MetadataRolledBackException rolledBack ->
                                Optional.of(
                                        NodeRollback.refusal(
                                                String.valueOf(rolledBack.getMessage())));
                        default -> tooOld(cause);
                    };
            if (refusal.isPresent()) {
                exitCode = refusal.get().exitCode();
            }
            try {
                log.error("Halting: unrecoverable error where={}", where, cause);
            } finally {
                // Also if the log cannot be written, and for a supervisor that sees only this
                // stream.
                System.err.println(
                        refusal.map(StartRefusedException::forPeople)
                                .orElseGet(() -> summary(where, cause)));
            }
        } catch (OutOfMemoryError whileReporting) {
            if (exitCode != OutOfMemoryExit.CODE && outOfMemoryExit.follows(whileReporting)) {
                exitCode = OutOfMemoryExit.CODE;
                outOfMemoryExit.await();
            }
        } finally {
            Runtime.getRuntime().halt(exitCode);
        }
    }

    private static String summary(String where, Throwable cause) {
        return "error: the node halts: "
                + cause
                + " ("
                + where
                + "). [INTERNAL]"
                + System.lineSeparator()
                + "  next: read the stack trace in its log, then restart it";
    }

    /** Nothing is wrong but the program: the other nodes run a newer one, and the cluster too. */
    static Optional<StartRefusedException> tooOld(Throwable cause) {
        for (Throwable t = cause; t != null; t = t.getCause()) {
            if (t instanceof UnknownRecordException) {
                return Optional.of(
                        StartRefusedException.failed(
                                "VERSION_TOO_OLD",
                                "this version of kq ("
                                        + Version.text()
                                        + ") cannot read the metadata of its cluster: "
                                        + t.getMessage(),
                                "start the version that the other nodes run (kq cluster brokers"
                                        + " shows it), or a newer one; the data is unchanged"));
            }
        }
        return Optional.empty();
    }
}
