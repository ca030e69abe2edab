package io.kq.cli.mirror;

import io.kq.cli.shell.Shell;
import io.kq.protocol.mirror.MirrorCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kq mirror delete} */
@Command(
        customSynopsis = "kq mirror delete NAME [OPTIONS]",
        description = {
            "",
            "Delete a mirror after its cutover. Its writable topics, and the groups, ACLs,",
            "quotas and schemas that it has copied, stay."
        },
        footer = {
            "",
            "Examples:",
            "  kq mirror delete old",
            "  kq mirror delete trial --delete-topics"
        })
public final class MirrorDeleteCommand implements Callable<Integer> {

    private final Shell shell;

    @Mixin private MirrorArguments arguments = new MirrorArguments();

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    static final class Options {
        @Option(
                names = "--delete-topics",
                description = "Also delete the topics that are still read-only.")
        boolean deleteTopics;

        @Option(names = "--force", description = "Do not check the source for late writes.")
        boolean force;
    }

    public MirrorDeleteCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        return MirrorRun.run(
                shell, arguments, new MirrorCommand.Delete(options.deleteTopics, options.force));
    }
}
