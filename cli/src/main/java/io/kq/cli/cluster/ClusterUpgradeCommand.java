package io.kq.cli.cluster;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.TextTable;
import io.kq.client.admin.MetadataUpgrade;
import io.kq.client.admin.MetadataUpgrade.Reader;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq cluster upgrade}: the last step, after all nodes run another version. */
@Command(
        customSynopsis = "kq cluster upgrade [--dry-run] [OPTIONS]",
        description = {
            "",
            "Raise the metadata version to the highest that all nodes support. This is the",
            "last step of a rolling upgrade, after every node runs the new version of kq. It",
            "cannot be undone: the previous version will not start afterwards. Until then",
            "you can roll back node by node."
        },
        footer = {
            "",
            "Examples:",
            "  kq cluster upgrade --dry-run",
            "  kq cluster upgrade",
            "  kq cluster upgrade --no-input -o json"
        })
public final class ClusterUpgradeCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** How it is done. */
    static final class Options {
        @Option(
                names = "--dry-run",
                description = "Only show the version each node supports and what would change.")
        boolean dryRun;
    }

    public ClusterUpgradeCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            MetadataUpgrade upgrade = session.await(session.admin().upgradeMetadata(true));
            if (!options.dryRun && upgrade.after() != upgrade.before()) {
                Confirmation.require(
                        session,
                        "Upgrade the metadata to version "
                                + upgrade.after()
                                + "? Older versions of kq will no longer start.",
                        "Nothing was changed.");
                upgrade = session.await(session.admin().upgradeMetadata(false));
            }
            print(session, upgrade);
        }
        return ExitCode.OK;
    }

    private void print(Session session, MetadataUpgrade upgrade) {
        if (session.format().isJson()) {
            session.terminal().println(json(upgrade));
            return;
        }
        if (options.dryRun) {
            TextTable table = new TextTable("ID", "VERSION", "READS-UP-TO");
            for (Reader reader : upgrade.readers()) {
                table.row(
                        Integer.toString(reader.nodeId()),
                        reader.softwareVersion(),
                        Integer.toString(reader.metadataVersionMax()));
            }
            table.print(session.terminal());
        }
        session.terminal().println(sentence(upgrade));
        if (options.dryRun) {
            session.notice("Dry run: nothing changed.");
        }
    }

    private String sentence(MetadataUpgrade upgrade) {
        if (upgrade.after() == upgrade.before()) {
            return nothingTo(upgrade);
        }
        return (options.dryRun ? "The metadata can be upgraded" : "Upgraded the metadata")
                + " from version "
                + upgrade.before()
                + " to "
                + upgrade.after()
                + ".";
    }

    /** If some nodes can read more, the others are to be started anew first. */
    static String nothingTo(MetadataUpgrade upgrade) {
        String present = "Nothing to upgrade: the metadata is at version " + upgrade.before();
        String old =
                upgrade.readers().stream()
                        .filter(reader -> reader.metadataVersionMax() <= upgrade.before())
                        .map(reader -> reader.nodeId() + " (" + reader.softwareVersion() + ")")
                        .collect(Collectors.joining(", "));
        boolean newerThere =
                upgrade.readers().stream()
                        .anyMatch(reader -> reader.metadataVersionMax() > upgrade.before());
        return newerThere
                ? present + ". Upgrade these nodes first: node " + old + "."
                : present + ", the highest that all nodes support.";
    }

    private String json(MetadataUpgrade upgrade) {
        JsonText json = new JsonText();
        json.beginObject().name("before").value(upgrade.before());
        json.name("after").value(upgrade.after());
        json.name("dryRun").value(options.dryRun);
        json.name("nodes").beginArray();
        for (Reader reader : upgrade.readers()) {
            json.beginObject().name("id").value(reader.nodeId());
            json.name("version").value(reader.softwareVersion());
            json.name("metadataVersionMax").value(reader.metadataVersionMax()).endObject();
        }
        return json.endArray().endObject().toString();
    }
}
