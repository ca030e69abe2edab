package io.kq.cli.mirror;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kq mirror describe} */
@Command(
        customSynopsis = "kq mirror describe NAME [OPTIONS]",
        description = {
            "",
            "Show the state and lag of each partition, and what the last sync could not",
            "copy."
        },
        footer = {"", "Examples:", "  kq mirror describe old", "  kq mirror describe old -o json"})
public final class MirrorDescribeCommand implements Callable<Integer> {

    private final Shell shell;

    @Mixin private MirrorArguments arguments = new MirrorArguments();

    public MirrorDescribeCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {

        try (Session session = MirrorRun.open(shell, arguments.global)) {
            new MirrorPrinter(session)
                    .describe(session.await(session.admin().mirrors().describe(arguments.name)));
        }
        return ExitCode.OK;
    }
}
