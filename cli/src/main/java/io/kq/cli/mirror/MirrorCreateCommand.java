package io.kq.cli.mirror;

import io.kq.cli.shell.Shell;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kq mirror create} */
@Command(
        customSynopsis = "kq mirror create NAME [OPTIONS]",
        description = {
            "",
            "Copy a Kafka or kq cluster into read-only topics with equal offsets, together",
            "with configs, groups, ACLs, quotas and schemas. The source is the file",
            "NAME.properties in each node's mirror.config.dir. It is only read."
        },
        footer = {
            "",
            "Examples:",
            "  kq mirror create old --dry-run",
            "  kq mirror create old",
            "  kq mirror create old --topic 'orders.*' --rate 50MiB"
        })
public final class MirrorCreateCommand implements Callable<Integer> {

    private final Shell shell;

    @Mixin private MirrorArguments arguments = new MirrorArguments();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private SelectionOptions options = new SelectionOptions();

    public MirrorCreateCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        return MirrorRun.run(shell, arguments, options.command(false));
    }
}
