package io.kq.cli.schemas;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.TextTable;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SubjectSummary;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq schemas list}. */
@Command(
        customSynopsis = "kq schemas list [--subject S] [OPTIONS]",
        description = {
            "",
            "List the subjects with their latest version, or the versions of one subject."
        },
        footer = {
            "",
            "Examples:",
            "  kq schemas list",
            "  kq schemas list --subject orders-value --deleted"
        })
public final class SchemasListCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** What to list. */
    static final class Options {
        @Option(
                names = {"-s", "--subject"},
                paramLabel = "S",
                description = "List this subject's versions.")
        @Nullable String subject;

        @Option(
                names = "--prefix",
                paramLabel = "P",
                description = "Only subjects that start with this.")
        String prefix = "";

        @Option(names = "--deleted", description = "Include soft-deleted subjects and versions.")
        boolean deleted;
    }

    public SchemasListCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        String subject = options.subject;
        if (subject != null && !options.prefix.isEmpty()) {
            throw CommandFailure.usage("--subject cannot be combined with --prefix");
        }
        try (Session session = Arguments.open(shell, global)) {
            SchemaRegistry registry = session.admin().schemas();
            if (subject == null) {
                printSubjects(
                        session, session.await(registry.subjects(options.prefix, options.deleted)));
            } else {
                printVersions(session, session.await(registry.versions(subject, options.deleted)));
            }
        }
        return ExitCode.OK;
    }

    private static void printSubjects(Session session, List<SubjectSummary> subjects) {
        if (session.format().isJson()) {
            session.printJson(
                    "subjects",
                    subjects,
                    (json, one) ->
                            json.beginObject()
                                    .name("subject")
                                    .value(one.subject())
                                    .name("type")
                                    .value(one.type().name())
                                    .name("version")
                                    .value(one.version())
                                    .name("id")
                                    .value(one.id())
                                    .name("deleted")
                                    .value(one.deleted())
                                    .endObject());
            return;
        }
        TextTable table = new TextTable("SUBJECT", "TYPE", "VERSION", "ID");
        subjects.forEach(one ->
                table.row(
                        one.subject(),
                        one.type().name(),
                        Integer.toString(one.version()),
                        Integer.toString(one.id()),
                        one.deleted() ? "deleted" : ""));
        table.print(session.terminal());
    }

    private static void printVersions(Session session, List<VersionRecord> versions) {
        if (session.format().isJson()) {
            session.printJson(
                    "versions",
                    versions,
                    (json, one) ->
                            json.beginObject()
                                    .name("subject")
                                    .value(one.subject())
                                    .name("version")
                                    .value(one.version())
                                    .name("id")
                                    .value(one.id())
                                    .name("deleted")
                                    .value(!one.isLive())
                                    .endObject());
            return;
        }
        TextTable table = new TextTable("VERSION", "ID");
        versions.forEach(one ->
                table.row(
                        Integer.toString(one.version()),
                        Integer.toString(one.id()),
                        one.isLive() ? "" : "deleted"));
        table.print(session.terminal());
    }
}
