package io.kq.cli.cluster;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Quantity;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.cli.shell.Terminal;
import io.kq.cli.shell.TextTable;
import io.kq.client.admin.ClientList;
import io.kq.client.admin.ClientList.Client;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kq cluster clients}. */
@Command(
        customSynopsis = "kq cluster clients [OPTIONS]",
        description = {
            "",
            "List the Kafka and gRPC clients that are connected, or were within the last day.",
            "With -o wide, also list their nodes and topics."
        },
        footer = {
            "",
            "Examples:",
            "  kq cluster clients",
            "  kq cluster clients --topic orders -o wide",
            "  kq cluster clients --search librdkafka/1."
        })
public final class ClusterClientsCommand implements Callable<Integer> {

    private final Shell shell;

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "T",
            description = "Only those that produced to or consumed this topic.")
    private String topic = "";

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            description =
                    "Only those with this text in their principal, address, client id or software.")
    private String search = "";

    @Option(names = "--connected", description = "Only those that are connected now.")
    private boolean connectedOnly;

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public ClusterClientsCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        try (Session session = Session.open(shell, global, OutputFormat.values())) {
            ClientList list =
                    session.await(
                            session.admin()
                                    .listClients(
                                            new ClientList.Filter(topic, search, connectedOnly)));
            Terminal terminal = session.terminal();
            switch (session.format()) {
                case TABLE -> table(list, false, terminal).print(terminal);
                case WIDE -> table(list, true, terminal).print(terminal);
                case NAME ->
                        list.clients().stream()
                                .map(client -> Terminal.printable(client.clientId()))
                                .distinct()
                                .forEach(terminal::println);
                case JSON -> terminal.println(json(list));
                case JSONL ->
                        session.printJson("clients", list.clients(), ClusterClientsCommand::write);
            }
            explainGaps(session, list);
        }
        return ExitCode.OK;
    }

    private void explainGaps(Session session, ClientList list) {
        if (list.truncated()) {
            session.notice(
                    "WARNING: More clients match. Narrow the list with --topic or --search.");
        }
        if (!list.incompleteNodeIds().isEmpty()) {
            session.notice(
                    "WARNING: Clients of the nodes "
                            + list.incompleteNodeIds()
                            + " may be missing: they are down, run an older version, or have too"
                            + " many.");
        }
        if (!connectedOnly) {
            session.notice(
                    "Clients that disconnected before "
                            + Instant.ofEpochSecond(list.trackedSinceMillis() / 1000)
                            + " are not known.");
        }
    }

    private static TextTable table(ClientList list, boolean wide, Terminal terminal) {
        List<String> titles =
                new ArrayList<>(
                        List.of(
                                "PRINCIPAL",
                                "ADDRESS",
                                "CLIENT-ID",
                                "PROTOCOL",
                                "SOFTWARE",
                                "CONNECTIONS",
                                "IN",
                                "OUT",
                                "IDLE"));
        if (wide) {
            titles.addAll(List.of("NODES", "PRODUCES", "CONSUMES"));
        }
        TextTable table = new TextTable(titles.toArray(String[]::new));
        long now = terminal.clock().epochMillis();
        for (Client client : list.clients()) {
            table.row(
                    cells(client, now).stream()
                            .limit(titles.size())
                            .map(cell -> cell.isEmpty() ? "-" : Terminal.printable(cell))
                            .toArray(String[]::new));
        }
        return table;
    }

    private static List<String> cells(Client client, long nowMillis) {
        String version = client.softwareVersion();
        String more = client.moreTopics() ? "..." : "";
        return List.of(
                client.principal(),
                client.address(),
                client.clientId(),
                client.protocol(),
                client.software() + (version.isEmpty() ? "" : "/" + version),
                Integer.toString(client.connections()),
                Quantity.bytes(client.receivedBytes()),
                Quantity.bytes(client.sentBytes()),
                Quantity.age(Duration.ofMillis(Math.max(0, nowMillis - client.lastActiveMillis()))),
                client.nodeIds().stream().map(String::valueOf).collect(Collectors.joining(",")),
                String.join(",", client.producedTopics()) + more,
                String.join(",", client.consumedTopics()) + more);
    }

    private static String json(ClientList list) {
        JsonText json = new JsonText().beginObject();
        json.name("clients").array(list.clients(), client -> write(json, client));
        json.name("truncated").value(list.truncated());
        json.name("incompleteNodeIds").numbers(list.incompleteNodeIds());
        return json.time("trackedSince", list.trackedSinceMillis()).endObject().toString();
    }

    private static void write(JsonText json, Client client) {
        json.beginObject().name("principal").value(client.principal());
        json.name("address").value(client.address());
        json.name("clientId").value(client.clientId());
        json.name("protocol").value(client.protocol());
        json.name("software").value(client.software());
        json.name("softwareVersion").value(client.softwareVersion());
        json.name("nodeIds").numbers(client.nodeIds());
        json.name("connections").value(client.connections());
        json.name("receivedBytes").value(client.receivedBytes());
        json.name("sentBytes").value(client.sentBytes());
        json.time("lastActive", client.lastActiveMillis());
        json.name("producedTopics").array(client.producedTopics(), json::value);
        json.name("consumedTopics").array(client.consumedTopics(), json::value);
        json.name("moreTopics").value(client.moreTopics()).endObject();
    }
}
