package io.kq.cli.doctor.bundle;

import io.kq.cli.shell.Session;
import io.kq.client.admin.ClusterDescription.BrokerDescription;
import io.kq.client.admin.ConfigDescription;
import io.kq.client.admin.ConfigResource;
import io.kq.client.metadata.NodeAddress;
import io.kq.runtime.io.FileProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks for what only one node has: its settings, and by them its metrics and its log. */
record NodeInquiry(Session session, Inquiry inquiry) {

    void ask(BrokerDescription node) {
        String directory = "nodes/" + node.id() + "/";
        CompletableFuture<List<ConfigDescription>> settings =
                session.admin().describeConfigs(ConfigResource.broker(node.id()));
        inquiry.add(
                directory + "settings.txt",
                "kq server show-config, of the running node",
                settings.thenApply(NodeInquiry::text));
        inquiry.add(
                directory + "metrics.txt",
                "/metrics on its admin.listener",
                settings.thenApplyAsync(all -> metrics(node, all), inquiry.threads()));
        inquiry.add(
                directory + "kq.log",
                LogEnd.SOURCE + "its logging.directory",
                settings.thenApplyAsync(all -> log(node, all), inquiry.threads())
                        .exceptionally(silent ->
                                Piece.missing(where("the node does not report its location"))));
    }

    /** As {@code kq server show-config} prints them. */
    private static Piece text(List<ConfigDescription> settings) {
        StringBuilder text = new StringBuilder();
        for (ConfigDescription setting : settings) {
            text.append(setting.name())
                    .append('=')
                    .append(setting.sensitive() ? "(not reported)" : setting.value())
                    .append("  # ")
                    .append(setting.source())
                    .append('\n');
        }
        return Piece.whole(text.toString());
    }

    private static String value(List<ConfigDescription> settings, String name) {
        return settings.stream()
                .filter(setting -> setting.name().equals(name))
                .map(ConfigDescription::value)
                .findFirst()
                .orElse("");
    }

    private Piece metrics(BrokerDescription node, List<ConfigDescription> settings) {
        String listener = value(settings, "admin.listener");
        if (listener.isEmpty()) {
            return Piece.missing("it has no admin.listener");
        }
        try {
            return new MetricsPage(
                            node.id(),
                            NodeAddress.parse(node.address()),
                            listener,
                            !value(settings, "tls.cert").isEmpty(),
                            session.settings().client().tls())
                    .read();
        } catch (IOException e) {
            return Piece.missing("admin.listener=" + listener + ": " + FileProblem.of(e));
        }
    }

    private static Piece log(BrokerDescription node, List<ConfigDescription> settings) {
        String directory = value(settings, "logging.directory");
        if (directory.isEmpty()) {
            return Piece.missing("it logs to standard error: use journalctl -u kq or kubectl logs");
        }
        try {
            if (!ThisMachine.has(NodeAddress.parse(node.address()).host())) {
                return Piece.missing(where("it is in " + directory + " on its machine"));
            }
        } catch (IOException unknownName) {
            return Piece.missing(where("it is in " + directory + " on its machine"));
        }
        Piece end = LogEnd.in(Path.of(directory));
        return end.problem().isEmpty() ? end : Piece.missing(where(end.problem()));
    }

    private static String where(String problem) {
        return problem + "; use --logs to add a local log directory";
    }
}
