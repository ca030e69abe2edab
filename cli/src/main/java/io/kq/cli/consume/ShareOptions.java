package io.kq.cli.consume;

import io.kq.cli.failure.CommandFailure;
import io.kq.client.share.AcknowledgeType;
import picocli.CommandLine.Option;

/** Whether {@code kq consume} is a worker of a queue, and how it settles what it prints. */
final class ShareOptions {

    /** As in Kafka's tool. */
    static final String DEFAULT_GROUP = "console-share-consumer";

    @Option(
            names = "--share",
            description = {
                "Take records from the share group --group, and",
                "accept each once it is printed.",
                "(kafka-console-share-consumer)"
            })
    boolean enabled;

    @Option(names = "--release", description = "Release each instead: it is delivered again.")
    boolean release;

    @Option(names = "--reject", description = "Reject each instead: it becomes a dead letter.")
    boolean reject;

    AcknowledgeType outcome() {
        if (reject) {
            return AcknowledgeType.REJECT;
        }
        return release ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT;
    }

    /** Rejects what contradicts itself, or is for a share group to decide. */
    void check(StartOptions start, boolean hasPattern) {
        if (release && reject) {
            throw CommandFailure.usage("--release cannot be combined with --reject");
        }
        if (!enabled) {
            if (release || reject) {
                throw CommandFailure.usage("--release and --reject require --share");
            }
            return;
        }
        if (hasPattern || start.partition != null) {
            throw CommandFailure.usage("--share cannot be combined with --include or --partition");
        }
        if (start.saysWhere()) {
            throw CommandFailure.usage(
                            "--share cannot be combined with a start option: the group has one"
                                    + " position for all its members")
                    .next("kq groups --reset-offsets --share --group G --topic T --to-earliest");
        }
        if (start.untilEnd) {
            throw CommandFailure.usage(
                            "--share cannot be combined with --until-end: other members can"
                                    + " release records at any time")
                    .next("--timeout-ms exits when no record arrives");
        }
    }
}
