package io.kq.cli.certs;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq certs dev}: an authority of one's own, and certificates for nodes and clients. */
@Command(
        customSynopsis =
                "kq certs dev [--dir DIR] [--nodes N] [--host NAME]... [--client NAME]..."
                        + " [--token NAME]... [OPTIONS]",
        description = {
            "",
            "Create a test CA and certificates for nodes and clients. For development and",
            "tests only: anyone who can read the directory can impersonate any node.",
            "",
            "Existing files are kept; run it again to add nodes, clients or hosts.",
            "",
            "Examples:",
            "  kq certs dev",
            "  kq certs dev --nodes 5 --host kq.example.org --host 10.0.0.7",
            "  kq certs dev --client alice --token bob"
        })
public final class CertsDevCommand implements Callable<Integer> {

    /** What this command writes for, beside the options that all commands have. */
    static final class Wishes {

        @Option(
                names = "--dir",
                paramLabel = "DIR",
                description = "Output directory. Default: kq-certs.")
        private String directory = "kq-certs";

        @Option(
                names = "--nodes",
                paramLabel = "N",
                description = "Certificates for nodes 0 to N-1. Default: 3.")
        private int nodes = 3;

        @Option(
                names = "--host",
                paramLabel = "NAME",
                description =
                        "A host name or address that clients use, besides localhost. Repeatable.")
        private List<String> hosts = new ArrayList<>();

        @Option(
                names = "--client",
                paramLabel = "NAME",
                description = "Create a client certificate. Repeatable.")
        private List<String> clients = new ArrayList<>();

        @Option(
                names = "--token",
                paramLabel = "NAME",
                description = "Create a client token (JWT), valid for 30 days. Repeatable.")
        private List<String> tokens = new ArrayList<>();
    }

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nCertificate options:%n", order = 1)
    private Wishes wishes = new Wishes();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    @SuppressWarnings("UnusedVariable") // as every command: --help, and -v for a stack trace
    private GlobalOptions global = new GlobalOptions();

    public CertsDevCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() throws IOException {
        if (wishes.nodes < 0 || wishes.nodes > 1000) {
            throw CommandFailure.usage("--nodes must be 0 to 1000, not " + wishes.nodes);
        }
        TestAuthority authority = TestAuthority.in(Path.of(wishes.directory));
        List<Path> written = new ArrayList<>();
        for (int id = 0; id < wishes.nodes; id++) {
            written.addAll(authority.issueToNode(id, wishes.hosts));
        }
        for (String client : wishes.clients) {
            written.addAll(authority.issueToClient(client));
        }
        wishes.tokens.forEach(name -> TestAuthority.requireName("--token", name));
        TestTokens tokens = new TestTokens(Path.of(wishes.directory));
        for (String client : wishes.tokens) {
            written.addAll(tokens.issue(client));
        }
        Terminal terminal = shell.terminal();
        written.forEach(file -> terminal.println(file.toString()));
        if (written.isEmpty()) {
            terminal.errorLine("All files already exist.");
        }
        terminal.errorLine(
                "  next: in each node's kq.properties: tls.ca="
                        + authority.certificate()
                        + ", tls.cert and tls.key");
        terminal.errorLine("  then: KQ_TLS_CA=" + authority.certificate() + " kq cluster status");
        if (!wishes.tokens.isEmpty()) {
            terminal.errorLine(
                    "  tokens: auth.jwks.file="
                            + tokens.keys()
                            + ", auth.jwt.issuer="
                            + TestTokens.ISSUER
                            + ", auth.jwt.audience="
                            + TestTokens.AUDIENCE);
        }
        return ExitCode.OK;
    }
}
