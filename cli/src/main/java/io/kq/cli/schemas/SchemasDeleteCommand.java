package io.kq.cli.schemas;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.Confirmation;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.schema.SubjectVersion;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq schemas delete}. */
@Command(
        customSynopsis = "kq schemas delete --subject S [OPTIONS]",
        description = {
            "",
            "Soft-delete a subject or one version. Its records can still be decoded.",
            "After that, --permanent removes the schemas, and their records can no longer",
            "be decoded. On a terminal, --permanent asks for confirmation."
        },
        footer = {
            "",
            "Examples:",
            "  kq schemas delete --subject orders-value --schema-version 1",
            "  kq schemas delete --subject orders-value --schema-version 1 --permanent"
        })
public final class SchemasDeleteCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** What to delete. */
    static final class Options {
        @Option(
                names = {"-s", "--subject"},
                paramLabel = "S",
                description = "The subject.")
        @Nullable String subject;

        @Option(
                names = "--schema-version",
                paramLabel = "N",
                description = "Only this version, or latest.")
        @Nullable String version;

        @Option(names = "--permanent", description = "Remove what is already soft-deleted.")
        boolean permanent;
    }

    public SchemasDeleteCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        String subject = Arguments.required("--subject", options.subject);
        SubjectVersion target = new SubjectVersion(subject, Arguments.version(options.version, 0));
        try (Session session = Arguments.open(shell, global)) {
            if (options.permanent) {
                Confirmation.require(
                        session,
                        "Permanently delete "
                                + (target.version() == 0 ? "subject '" + subject + "'" : target)
                                + "?",
                        "nothing was deleted");
            }
            SchemaRegistry registry = session.admin().schemas();
            List<Integer> versions =
                    session.await(
                            target.version() == 0
                                    ? registry.deleteSubject(subject, options.permanent)
                                    : registry.deleteVersion(target, options.permanent)
                                            .thenApply(List::of));
            session.terminal()
                    .println(
                            session.format().isJson()
                                    ? new JsonText()
                                            .beginObject()
                                            .name("subject")
                                            .value(subject)
                                            .name("versions")
                                            .numbers(versions)
                                            .name("permanent")
                                            .value(options.permanent)
                                            .endObject()
                                            .toString()
                                    : (options.permanent ? "Permanently deleted" : "Soft-deleted")
                                            + " version(s) "
                                            + versions
                                            + " of subject "
                                            + subject
                                            + ".");
        }
        return ExitCode.OK;
    }
}
