package io.kq.cli.dev;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.Shell;
import io.kq.runtime.io.DiskFull;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq dev}: a cluster of real node processes on the loopback interface. */
@Command(
        customSynopsis = "kq dev [--brokers N] [--data DIR] [OPTIONS]",
        description = {
            "",
            "Run a local cluster for development. Ctrl-C stops it and keeps its data.",
            "",
            "Node i listens on PORT+10i (clients), +1 (metadata) and +2 (node to node); its",
            "settings and logs are in DIR/node-<i>. If a node dies, it is reported and the",
            "others keep running. DIR/dev.properties lists process ids and ports for",
            "scripts. Kafka clients connect to the client ports too.",
            "",
            "Heap per node: KQ_HEAP_OPTS (default here: -Xms64m -Xmx256m).",
            "Other JVM options for the nodes: KQ_JVM_OPTS.",
            "",
            "Examples:",
            "  kq dev",
            "  kq dev --brokers 3",
            "  kq dev --brokers 3 --controllers 3",
            "  kq dev --data /tmp/second --port-base 19092",
            "  kq dev --fresh"
        })
public final class DevCommand implements Callable<Integer> {

    private final Shell shell;

    @Option(
            names = "--brokers",
            paramLabel = "N",
            description = "Number of brokers. Default: as in the last run, or 1.")
    private @Nullable Integer brokers;

    @Option(
            names = "--controllers",
            paramLabel = "N",
            description =
                    "Number of controller-only nodes of a new cluster: 0, 1, 3 or 5. They get the"
                            + " lowest ids. Default: 0, and brokers vote.")
    private @Nullable Integer controllers;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory. Default: ./kq-data.")
    private Path data = RunningNodes.DEFAULT_DIRECTORY;

    @Option(names = "--fresh", description = "Delete the data in DIR first.")
    private boolean fresh;

    @Option(
            names = "--port-base",
            paramLabel = "PORT",
            description =
                    "Client port of node 0. Default: as in the last run, or 9092. Cannot change for"
                            + " an existing cluster of three or more nodes.")
    private @Nullable Integer portBase;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            description = "Node log level: error, warn, info, debug, trace. Default: info.")
    private NodeLauncher.LogLevel logLevel = NodeLauncher.LogLevel.info;

    @Option(
            names = "--override",
            paramLabel = "KEY=VALUE",
            description = "A setting for all nodes. Repeatable.")
    private List<String> overrides = new ArrayList<>();

    @Option(
            names = "--remote-storage",
            description = "Enable tiered storage in DIR/remote. It stays enabled in later runs.")
    private boolean remoteStorage;

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    @SuppressWarnings("UnusedVariable") // as every command: --help, and -v for a stack trace
    private GlobalOptions global = new GlobalOptions();

    public DevCommand(Shell shell) {
        this.shell = shell;
    }

    /** Returns when the last node ended by itself; a signal ends the process inside. */
    @Override
    public Integer call() throws Exception {
        DevRun.Wish wish =
                new DevRun.Wish(
                        brokers, portBase, fresh, overrides, logLevel, controllers, remoteStorage);
        try (DevDirectory directory = DevDirectory.open(data)) {
            new DevRun(shell.terminal(), NodeLauncher.ofThisDistribution()).run(directory, wish);
        } catch (IOException e) {
            if (DiskFull.caused(e)) {
                throw diskFull(e);
            }
            throw e;
        }
        return ExitCode.FAILED;
    }

    private CommandFailure diskFull(IOException failure) {
        return CommandFailure.local("DISK_FULL", "the disk of " + data + " is full.", failure)
                .next("free space there, or choose a directory on another disk with --data");
    }
}
