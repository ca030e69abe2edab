package io.kq.cli.schemas;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.TextTable;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.schema.Compatibility;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq schemas config}. */
@Command(
        customSynopsis = "kq schemas config [--subject S] [OPTIONS]",
        description = {
            "",
            "Show or change the compatibility level and the mode, globally or for a subject."
        },
        footer = {
            "",
            "Examples:",
            "  kq schemas config",
            "  kq schemas config --subject orders-value --compatibility full_transitive"
        })
public final class SchemasConfigCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private Options options = new Options();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    /** What to change. */
    static final class Options {
        @Option(
                names = {"-s", "--subject"},
                paramLabel = "S",
                description = "A subject. Default: the global settings.")
        @Nullable String subject;

        @Option(
                names = "--compatibility",
                paramLabel = "LEVEL",
                description =
                        "none, backward, forward or full. The last three also with _transitive.")
        @Nullable String compatibility;

        @Option(
                names = "--normalize",
                paramLabel = "BOOL",
                arity = "1",
                description = "true: normalize every schema.")
        @Nullable Boolean normalize;

        @Option(
                names = "--mode",
                paramLabel = "MODE",
                description = "readwrite, readonly, readonly_override or import.")
        @Nullable String mode;

        @Option(names = "--force", description = "Allow import mode although schemas exist.")
        boolean force;

        @Option(names = "--reset", description = "Unset all settings at this level first.")
        boolean reset;
    }

    public SchemasConfigCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        String subject =
                options.subject == null
                        ? SubjectConfig.GLOBAL
                        : Arguments.required("--subject", options.subject);
        SubjectConfig set =
                new SubjectConfig(
                        Optional.ofNullable(options.compatibility)
                                .map(level ->
                                        Arguments.constant(
                                                "--compatibility", Compatibility.class, level)),
                        Optional.ofNullable(options.normalize),
                        Optional.ofNullable(options.mode)
                                .map(mode ->
                                        Arguments.constant("--mode", RegistryMode.class, mode)));
        try (Session session = Arguments.open(shell, global)) {
            SchemaRegistry registry = session.admin().schemas();
            if (options.reset || !set.equals(SubjectConfig.NONE)) {
                ConfigView _ =
                        session.await(
                                registry.alterConfig(
                                        new SubjectConfigChange(
                                                subject,
                                                set,
                                                options.reset,
                                                options.reset,
                                                options.force)));
            }
            print(session, session.await(registry.config(subject)));
        }
        return ExitCode.OK;
    }

    private record Setting(String name, String value, boolean inherited) {}

    private static void print(Session session, ConfigView config) {
        List<Setting> settings =
                List.of(
                        setting("compatibility", config, SubjectConfig::compatibility),
                        setting("normalize", config, SubjectConfig::normalize),
                        setting("mode", config, SubjectConfig::mode));
        if (session.format().isJson()) {
            session.printJson(
                    "settings",
                    settings,
                    (json, one) ->
                            json.beginObject()
                                    .name("name")
                                    .value(one.name())
                                    .name("value")
                                    .value(one.value())
                                    .name("inherited")
                                    .value(one.inherited())
                                    .endObject());
            return;
        }
        TextTable table = new TextTable("SETTING", "VALUE", "SOURCE");
        settings.forEach(
                one -> table.row(one.name(), one.value(), one.inherited() ? "inherited" : "set"));
        table.print(session.terminal());
    }

    private static Setting setting(
            String name, ConfigView config, Function<SubjectConfig, Optional<?>> part) {
        Optional<?> effective = part.apply(config.effective());
        return new Setting(
                name,
                effective.orElseThrow().toString(),
                !effective.equals(part.apply(config.own())));
    }
}
