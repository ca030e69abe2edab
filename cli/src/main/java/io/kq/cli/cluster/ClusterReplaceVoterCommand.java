package io.kq.cli.cluster;

import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.Shell;
import io.kq.client.KqAdmin;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;

/** {@code kq cluster replace-voter}: a vote for a disk that is new. */
@Command(
        customSynopsis = "kq cluster replace-voter ID [OPTIONS]",
        description = {
            "",
            "Restore a voter that restarted with the same node id and an empty disk.",
            "Its voter identity was on the old disk, so it cannot vote until you run this.",
            "",
            "Start the node first: it runs as a broker only and logs that. Do not run this",
            "if the old disk may return. A node that is a working voter is left unchanged.",
            "",
            "Examples:",
            "  kq cluster replace-voter 2",
            "  kq cluster replace-voter 2 -o json",
            "  kq cluster quorum"
        })
public final class ClusterReplaceVoterCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nNode:%n", order = 1)
    private VoterArgument voter = new VoterArgument();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public ClusterReplaceVoterCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        return VoterChangeRun.run(shell, global, voter.number(), KqAdmin::replaceVoter);
    }
}
