package io.kq.cli.mirror;

import io.kq.cli.shell.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that a promotion and a failover share. */
final class CutoverOptions {

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "T",
            description = "Only this topic. Repeatable.")
    List<String> topics = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "How long to wait for the partitions. Default: 1m.")
    String timeoutText = "1m";

    Duration timeout() {
        return Quantity.duration("--timeout", timeoutText);
    }
}
