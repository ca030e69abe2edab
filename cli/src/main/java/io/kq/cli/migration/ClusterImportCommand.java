package io.kq.cli.migration;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.UserFiles;
import io.kq.runtime.text.InputException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq cluster import}. */
@Command(
        customSynopsis = "kq cluster import --from DIRECTORY [OPTIONS]",
        description = {
            "",
            "Copy the SCRAM users, ACLs and quotas of a Kafka cluster from its metadata log.",
            "Users keep their passwords. The log is only read, and Kafka may be running.",
            "Run the command again to continue it or to copy later changes."
        },
        footer = {
            "",
            "Examples:",
            "  kq cluster import --from /var/lib/kafka/__cluster_metadata-0 --dry-run",
            "  kq cluster import --from /var/lib/kafka/__cluster_metadata-0"
        })
public final class ClusterImportCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** The source. */
    static final class Options {
        @Option(
                names = "--from",
                paramLabel = "DIRECTORY",
                description = "Kafka's __cluster_metadata-0, or a copy of it.")
        @Nullable Path directory;

        @Option(
                names = "--skip-unsupported",
                description = "Import the rest if kq cannot store something.")
        boolean skipUnsupported;

        @Option(
                names = "--accept-ranges",
                description = "Import address ranges that only one of the clusters enforces.")
        boolean acceptRanges;

        @Option(
                names = "--prune",
                description = "Delete the users, ACLs and quotas that only kq has.")
        boolean prune;

        @Option(
                names = "--keep-user",
                paramLabel = "NAME",
                description = "Prune nothing of this user. Repeatable.")
        List<String> keptUsers = new ArrayList<>();

        @Option(names = "--dry-run", description = "Check everything, change nothing.")
        boolean dryRun;
    }

    public ClusterImportCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (options.directory == null) {
            throw CommandFailure.usage("--from is required");
        }
        KafkaAccess kafka = new KafkaAccess();
        MetadataLog.End end = read(options.directory, kafka);
        ImportPlan plan = ImportPlan.of(kafka);
        if (!plan.unsupported().isEmpty() && !options.skipUnsupported) {
            throw CommandFailure.local(
                            "NOT_IMPORTABLE",
                            "nothing was imported, because kq cannot store "
                                    + String.join("; ", plan.unsupported()),
                            null)
                    .withExitCode(ExitCode.PRECONDITION)
                    .next("change these on Kafka, or add --skip-unsupported to do without them");
        }
        try (Session session =
                Session.open(
                        shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL)) {
            ImportRun run = new ImportRun(session, plan);
            run.rangeChange(kafka.enforcesRanges())
                    .ifPresent(change -> requireAccepted(session, change));
            Leftovers leftovers = run.leftovers();
            run.writeRules(options.dryRun);
            List<String> pruned = options.prune ? prune(session, leftovers) : List.of();
            run.writeUsers(options.dryRun);
            List<String> onlyOnKq = new ArrayList<>(leftovers.describe());
            onlyOnKq.removeAll(Set.copyOf(pruned));
            session.terminal()
                    .println(
                            session.format().isJson()
                                    ? json(plan, end, onlyOnKq, pruned, kafka)
                                    : summary(plan, end));
            plan.unsupported().forEach(what -> session.warn("Skipped " + what + "."));
            onlyOnKq.forEach(what -> session.warn("Only kq has " + what + "."));
            if (!kafka.dynamicBrokerConfigs().isEmpty()) {
                session.warn(
                        "These dynamic broker configs override Kafka's file and are not copied: "
                                + String.join(", ", kafka.dynamicBrokerConfigs())
                                + ".");
            }
        }
        return ExitCode.OK;
    }

    private void requireAccepted(Session session, String rangeChange) {
        if (!options.acceptRanges) {
            throw CommandFailure.local(
                            "NOT_IMPORTABLE", "nothing was imported, because " + rangeChange, null)
                    .withExitCode(ExitCode.PRECONDITION)
                    .next("change authorization.ranges.enabled, or add --accept-ranges");
        }
        session.warn(rangeChange);
    }

    /** Spares the caller, who is often kq's only administrator and unknown to Kafka. */
    private List<String> prune(Session session, Leftovers leftovers) {
        List<String> kept = new ArrayList<>(options.keptUsers);
        session.settings()
                .client()
                .password()
                .filter(login -> login.kerberos().isEmpty())
                .ifPresent(login -> kept.add(login.user()));
        Leftovers unwanted = leftovers.except(kept);
        List<String> names = unwanted.describe();
        names.forEach(what ->
                session.notice((options.dryRun ? "Would delete " : "Deleting ") + what + "."));
        if (!names.isEmpty() && !options.dryRun) {
            Confirmation.require(
                    session, "Delete these?", "Nothing was deleted, and no user was imported.");
        }
        unwanted.delete(session, options.dryRun);
        return names;
    }

    private static MetadataLog.End read(Path directory, KafkaAccess kafka) {
        try {
            return MetadataLog.replay(directory, kafka::apply);
        } catch (InputException e) {
            throw CommandFailure.local("FILE_NOT_READABLE", e.message(), e)
                    .withExitCode(ExitCode.USAGE)
                    .next("use the whole __cluster_metadata-0 of a running broker or controller");
        } catch (IOException e) {
            throw UserFiles.unreadable(directory, e);
        }
    }

    /** Kafka's controller writes twice a second, so an old time shows an outdated copy. */
    private static String asOf(MetadataLog.End end) {
        return Instant.ofEpochMilli(end.timestampMillis())
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }

    private String summary(ImportPlan plan, MetadataLog.End end) {
        return String.format(
                Locale.ROOT,
                "%s %d user(s), %d ACL(s) and %d quota(s), as of %s.",
                options.dryRun ? "Would import" : "Imported",
                plan.users().size(),
                plan.acls().size(),
                plan.quotaCount(),
                asOf(end));
    }

    private String json(
            ImportPlan plan,
            MetadataLog.End end,
            List<String> onlyOnKq,
            List<String> pruned,
            KafkaAccess kafka) {
        JsonText json = new JsonText();
        json.beginObject().name("users").value(plan.users().size());
        json.name("acls").value(plan.acls().size());
        json.name("quotas").value(plan.quotaCount());
        json.name("endOffset").value(end.offset());
        json.name("asOf").value(asOf(end));
        json.name("skipped").array(plan.unsupported(), json::value);
        json.name("onlyOnKq").array(onlyOnKq, json::value);
        json.name("pruned").array(pruned, json::value);
        json.name("dynamicBrokerConfigs").array(kafka.dynamicBrokerConfigs(), json::value);
        json.name("dryRun").value(options.dryRun);
        return json.endObject().toString();
    }
}
