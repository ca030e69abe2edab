package io.kq.cli.cluster;

import io.kq.cli.failure.CommandFailure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** Whose vote it is about. */
final class VoterArgument {

    @Parameters(paramLabel = "ID", arity = "0..1", description = "The node id.")
    @Nullable String id;

    /**
     * Its number.
     *
     * @throws CommandFailure there is none
     */
    int number() {
        String name = id;
        if (name == null) {
            throw CommandFailure.usage("a node id is required")
                    .next("kq cluster brokers (lists the node ids)");
        }
        try {
            return Integer.parseUnsignedInt(name);
        } catch (NumberFormatException e) {
            throw CommandFailure.usage("'" + name + "' is not a valid node id")
                    .next("kq cluster brokers (lists the node ids)");
        }
    }
}
