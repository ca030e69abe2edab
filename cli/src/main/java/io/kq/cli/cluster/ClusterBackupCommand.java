package io.kq.cli.cluster;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.protocol.backup.BackupFile;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kq cluster backup}: what the cluster has agreed on, in a file. */
@Command(
        customSynopsis = "kq cluster backup FILE [OPTIONS]",
        description = {
            "",
            "Back up the cluster metadata to a file: topics with their configs and replica",
            "assignments, consumer group offsets, ACLs, quotas and dynamic broker settings.",
            "Records are not included; they stay on the nodes' disks.",
            "",
            "If the metadata quorum is lost, kq server restore uses the backup to recover",
            "those records. FILE is replaced atomically, so the command is safe to repeat.",
            "",
            "Examples:",
            "  kq cluster backup kq.backup",
            "  kq cluster backup kq.backup -b kq-0:9092,kq-1:9092 -q"
        })
public final class ClusterBackupCommand implements Callable<Integer> {

    private final Shell shell;

    @Parameters(paramLabel = "FILE", description = "Output file. An existing file is replaced.")
    private Path file;

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public ClusterBackupCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            ClusterBackup backup = BackupRun.take(session);
            try {
                BackupFile.write(file, backup);
            } catch (IOException e) {
                throw CommandFailure.local(
                                "FILE_UNUSABLE",
                                file + " cannot be written: " + FileProblem.of(e) + ".",
                                e)
                        .next("choose another file");
            }
            print(session, backup);
        }
        return ExitCode.OK;
    }

    private void print(Session session, ClusterBackup backup) {
        if (session.format().isJson()) {
            JsonText json = new JsonText();
            json.beginObject().name("file").value(file.toString());
            json.name("clusterId").value(backup.clusterId());
            json.name("topicCount").value(backup.topics().size());
            json.name("partitionCount").value(backup.partitionCount());
            json.name("groupCount").value(backup.groups().size());
            json.name("aclCount").value(backup.rules().acls().size());
            json.name("quotaCount").value(backup.rules().quotas().size());
            json.name("settingCount").value(backup.rules().brokerSettings().size());
            session.terminal().println(json.endObject().toString());
        } else {
            session.terminal().println("Wrote " + file + ": " + backup.contents() + ".");
        }
    }
}
